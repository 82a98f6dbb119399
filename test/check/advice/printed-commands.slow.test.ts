/** The advice for the packaged specs has the effect that it promises. */
import { describe, expect, test } from "vitest";
import raftModules from "../../../specs/raft-modules.ts";
import { needsOfGoals, needsOfShortcuts } from "../../../src/check/trials/questions/needs.ts";
import type { CheckReport } from "../../../src/index.ts";
import { defineSpec, type Spec } from "../../../src/spec/define-spec.ts";
import { faultBudget, flag, integer } from "../../../src/spec/parameters.ts";
import { dscheck } from "../../cli/binary.ts";

const RAFT = "specs/raft-modules.ts --nodes 2";

const run = (line: string): string => dscheck(line.split(" ")).stdout;
const inOneLine = (text: string): string => text.replaceAll(/\s+/g, " ");
const reportOf = (line: string): CheckReport => JSON.parse(run(`${line} --format json`));

/** Returns the arguments of the first command that is printed under a line. */
function commandAfter(start: string, text: string): string | undefined {
  return new RegExp(`${start}.*\\n(?: .*\\n)*? +npx dscheck (.*)`).exec(text)?.[1];
}

describe("the advice on obstacles", { tags: "costly" }, () => {
  test("prints a command in which rounds apply", () => {
    const text = run(`${RAFT} --reduce`);
    expect(inOneLine(text)).toContain("prevent rounds. To check only");
    expect(reportOf(commandAfter("other\\s+properties:", text)!).reduce?.rounds).toMatchObject({
      applied: true,
    });
  });

  test("prints a command in which m.ignore learns its test", () => {
    const text = run(`${RAFT} --set learnIgnored=true`);
    expect(reportOf(commandAfter("other\\s+properties:", text)!).ignoreLearned?.networks).toEqual([
      "network",
    ]);
  });

  test("drops no property if an action prevents rounds too", () => {
    const text = run("specs/raft-modules.ts --set preVote=true --reduce");
    expect(inOneLine(text)).toMatch(/another obstacle prevents rounds: .*HandlePreVote/);
    expect(text).not.toContain("--skip-property");
  });
});

describe("the advice on shortcuts", () => {
  test("names the module that switches a shortcut off", { tags: "costly" }, () => {
    const line = `${RAFT} --set snapshots=true --max-states 5`;
    expect(inOneLine(run(`${line} --set compaction=true`))).toContain(
      'compaction=true switches "entries" off.',
    );
    expect(run(line)).not.toContain('"entries"');
  });

  test("names all causes of one shortcut", () => {
    const given = raftModules.resolve({ nodes: 2, unreduced: "steps", "shortcuts-off": "steps" });
    expect(
      needsOfShortcuts({ loaded: { spec: raftModules as unknown as Spec }, parameters: given }, ["steps"]),
    ).toEqual([{ names: ["steps"], changes: { unreduced: "nothing", "shortcuts-off": "" } }]);
  });
});

describe("a simulation that finds nothing", () => {
  test("prints parameters with which Zab reaches two leaders", { tags: "costly" }, () => {
    const command = commandAfter(
      "TwoLeaders needs",
      run("specs/zab.ts --simulate --max-states 50 --workers 1"),
    )!;
    expect(command).toContain("lazy=true");
    const { properties } = reportOf(`${command} --max-states 20000 --workers 1`);
    expect(properties.find(({ name }) => name === "TwoLeaders")?.verdict).toBe("reached");
  });

  test("names only the switches, faults and budgets that a goal needs", () => {
    const off = flag({ default: false, meaning: "a switch" });
    const spec = defineSpec({
      name: "goals",
      parameters: {
        lazy: off,
        other: off,
        cuts: faultBudget({ default: 0, meaning: "cuts" }),
        writes: integer({ default: 1, meaning: "writes" }),
      },
      model(m, p) {
        const writes = m.budget("writes", p.writes);
        m.action("Write", (s) => s.spend(writes));
        m.reachable("Stale", () => false, { expected: p.lazy && p.cuts > 0 && p.writes > 1 });
        m.reachable("Twice", () => false, { expected: p.writes > 1 });
        m.reachable("Never", () => false, { expected: false });
      },
    });
    expect(
      needsOfGoals({ loaded: { spec: spec as unknown as Spec }, parameters: spec.resolve({}) }, [
        "Stale",
        "Twice",
        "Never",
      ]),
    ).toEqual([{ names: ["Stale"], changes: { lazy: true, cuts: 1, writes: 2 } }]);
  });
});
