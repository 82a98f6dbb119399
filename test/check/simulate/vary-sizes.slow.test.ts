/** `--vary` finds the size of a cluster under any name, and the user can name the parameters. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** The invariant fails with four nodes or more. */
function simulated(size: string, ids: string, ...words: string[]) {
  const file = scratch.write(
    `${size}.ts`,
    `import { defineSpec, integer } from "dscheck";
    import { Set } from "immutable";
    const count = (value) => integer({ default: value, max: 9, meaning: "a count" });
    export default defineSpec({
      name: "sized",
      parameters: { ${size}: count(${size === "f" ? 1 : 3}), writers: count(1), joins: count(4), spare: count(0) },
      model(m, p) {
        const all = ${ids};
        const joined = m.cell("joined", Set());
        const joins = m.budget("joins", p.joins);
        m.action("Join", { i: all }, (s, { i }) => s.spend(joins).update(joined, (old) => old.add(i)));
        m.invariant("Few", (s) => s.get(joined).size < 4);
      },
    });`,
  );
  return dscheck([
    ...words,
    file,
    ..."--simulate --max-states 200 --workers 1 --no-deadlock --types off".split(" "),
  ]);
}

const SERVERS = '(m.scalarset("writer", p.writers), m.scalarset("node", p.servers))';

test.each([
  ["servers", SERVERS, [3, 4, 5, 7]],
  ["f", 'm.scalarset("node", 2 * p.f + 1)', [1, 2, 3]],
  ["numbers", "Array.from({ length: p.numbers }, (_, i) => i)", [3, 4, 5, 7]],
])("--vary enlarges a cluster whose parameter is %s", (size, ids, tried) => {
  const { simulation, parameters, exitCode } = JSON.parse(
    simulated(size, ids, "--format=json", "--vary").stdout,
  );
  expect(exitCode).toBe(12);
  expect(simulation.varied).toEqual({ [size]: tried, joins: [4, 9] });
  expect(simulation.fixed.parameters).toEqual({ writers: 1, spare: 0 });
  expect(parameters[size]).toBe(tried[1]);
});

test("a list varies only its parameters, and the report names the other sizes", () => {
  const text = simulated("servers", SERVERS, "--vary=writers,joins").stdout.replaceAll(/\s+/g, " ");
  expect(text).toContain("tried writers=1/3/4/5/7, joins=4/9");
  expect(text).toContain("left fixed: servers=3, spare=0, 3 node ids");
});

test.each([
  ["--vary=server", "did you mean servers?"],
  ["--vary=spare", "spare is 0"],
  ["--vary=joins --set joins=9", "accepts no larger value for joins than 9"],
  ["--vary=", "lacks a name"],
  ["--vary servers", "write --vary=servers"],
])("%s is refused", (words, message) => {
  expect(simulated("servers", SERVERS, ...words.split(" ")).stderr).toContain(message);
});
