/** The commands after `Next` check the same thing as the search that stopped. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** The spec declares no final state, so a check of deadlocks fails. */
const PINGS = scratch.write(
  "pings.ts",
  `import { defineSpec } from "dscheck";
export default defineSpec({ name: "pings", model(m) {
  const nodes = m.orderedIds("node", 2);
  const sent = m.perNode("sent", nodes, 0);
  const net = m.network("net", nodes, { kind: "bag" });
  m.action("Send", { i: nodes }, (s, { i }) =>
    s.get(sent, i) < 3 && s.update(sent, i, (count) => count + 1).send(net, { type: "Ping", from: i, to: i }));
  m.receive("Get", net, "Ping", (s) => s);
  m.invariant("Small", { i: nodes }, (s, { i }) => s.get(sent, i) <= 3);
} });`,
);

function nextCommands(...words: string[]): string[] {
  const { code, stdout, stderr } = dscheck([...words, "--workers", "1"]);
  expect(code, stderr).toBe(152);
  return [...stdout.matchAll(/^ +(?:npx )?dscheck (.*)$/gm)].map(([, command]) => command);
}

test("the simulation after --skip-idle looks for no deadlock, and both commands stay strict", () => {
  const [simulate, longer] = nextCommands(
    PINGS,
    "--skip-idle",
    "--max-states",
    "3",
    "--strict",
    "--types",
    "off",
  );
  expect(longer).toMatch(/ --skip-idle .*--types off --strict/);
  expect(simulate).toMatch(/ --no-deadlock .*--types off --strict --simulate$/);
});

test.for(["--reduce", "--set maxTerm=any"])("a stopped search of sets (%s) offers a simulation", (option) => {
  const advised = nextCommands("examples/paper/raft.ts", ...option.split(" "), "--max-states", "50");
  // On a slow machine, the command for several sizes comes first.
  const commands = advised.filter((command) => command.includes("--simulate"));
  expect(commands).toEqual([expect.stringMatching(/^(?!.*--reduce).* --no-deadlock --simulate --vary$/)]);
  const { stdout } = dscheck([...commands[0].split(" "), "--max-states", "200", "--workers", "1"]);
  expect(stdout).toContain("NOTHING FOUND");
});

test("a saved search with a driver is resumed", { tags: "costly" }, () => {
  const directory = join(scratch.write("library/.keep", ""), "../saved");
  const spec = ["examples/drivers/promises/spec.ts", "--set", "race=false"];
  const [, longer] = nextCommands(...spec, "--checkpoint", directory, "--max-states", "100");
  expect(longer).toMatch(/^resume .*saved/);
  expect(dscheck(["resume", directory, "--workers", "1", "--max-states", "200"]).stdout).toContain("STOPPED");
});
