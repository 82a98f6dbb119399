/** `--reduce --simulate --vary` searches the neighbours with `--reduce`. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../cli/binary.ts";
import { checked } from "../support/check.ts";
import { LOCK_TEXT } from "../walks/finder/lock.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const LOCK = scratch.write("lock.ts", LOCK_TEXT);
const REDUCED = { simulate: true, vary: true, reduce: true, deadlock: false, types: "off" } as const;

function printed(file: string, words: string): string {
  const common = ["--no-deadlock", "--simulate", "--vary", "--workers", "1", "--types", "off"];
  return dscheck([file, ...words.split(" "), ...common]).stdout.replace(/\s+/g, " ");
}

test("the failure of a neighbour gets a key, which repeats it without --reduce", async () => {
  const set = { tries: 3, length: 4 };
  const { simulation, violations, parameters, command } = await checked(LOCK, {
    ...REDUCED,
    set,
    maxStates: 20_000,
  });
  expect(simulation?.neighbours).toMatchObject([{ parameter: "tries", outcome: "failed", isReduced: true }]);
  expect([parameters.tries, violations[0].trace.length - 1]).toEqual([4, 8]);
  expect(command).not.toMatch(/--reduce|--vary/);
  const again = { simulate: true, repeat: simulation!.repeat!, deadlock: false, types: "off" } as const;
  expect((await checked(LOCK, { ...again, set: { tries: 4, length: 4 } })).violations).toEqual(violations);
});

test("a trace that is too long for a walk is reported with the command of its search", () => {
  const report = printed(LOCK, "--set tries=2 --set length=3 --reduce --max-states 3000 --max-depth 5");
  expect(report).toContain("VIOLATED: invariant Closed after 6 steps");
  expect(report).toMatch(/Command npx dscheck \S*lock.ts --set tries=3 --set length=3 --reduce /);
});

test("the report says which neighbours --reduce has searched to their end", () => {
  expect(printed(LOCK, "--set tries=1 --set length=9 --reduce --max-states 3000")).toContain(
    " searched completely: tries=2 (by --reduce, for safety only)",
  );
  expect(printed(LOCK, "--set tries=6 --set length=9 --reduce --max-states 4")).toContain(
    "not searched completely: tries=7 (by --reduce, until --max-states)",
  );
});

test("any number of rounds selects --reduce for the neighbours, unless the check expects a failure", async () => {
  const options = { simulate: true, vary: true, maxStates: 50, types: "off" } as const;
  const set = { nodes: 2, maxTerm: "any", requests: 1 };
  const neighboursWith = async (more: { expect?: "violated" }) =>
    (await checked("examples/paper/raft.ts", { ...options, set, ...more })).simulation?.neighbours;
  expect(await neighboursWith({})).toMatchObject([{ parameter: "requests", isReduced: true }]);
  expect((await neighboursWith({ expect: "violated" }))?.[0]).not.toHaveProperty("isReduced");
});

test("the command after a pass by --reduce keeps that option", () => {
  const { stdout } = dscheck([LOCK, "--reduce", "--workers", "1", "--types", "off"]);
  expect(stdout).toMatch(/npx dscheck \S*lock.ts --no-deadlock --reduce --simulate --vary\n/);
});

test("without --vary, a simulation refuses --reduce", () => {
  const { code, stderr } = dscheck([LOCK, "--simulate", "--reduce"]);
  expect([code, stderr]).toEqual([151, expect.stringContaining("select different searches")]);
});
