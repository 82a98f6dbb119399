/** The advice for the packaged specs has the effect that it promises. */
import { describe, expect, test } from "vitest";
import type { CheckReport } from "../../../src/index.ts";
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
    const text = run(`${RAFT} --reduce --verbose`);
    expect(inOneLine(text)).toContain("prevent rounds, and an action may do so too. To check only");
    expect(reportOf(commandAfter("other\\s+properties:", text)!).reduce?.rounds).toMatchObject({
      applied: true,
    });
  });

  test("prints a command in which m.ignore learns its test", () => {
    const text = run(`${RAFT} --set learnIgnored=true --verbose`);
    expect(reportOf(commandAfter("other\\s+properties:", text)!).ignoreLearned?.networks).toEqual([
      "network",
    ]);
  });
});

test("a stop names the shortcuts that a module switches off", { tags: "costly" }, () => {
  const line = `${RAFT} --set snapshots=true --max-states 5`;
  expect(inOneLine(run(`${line} --set compaction=true`))).toMatch(/The shortcuts? .*"entries".* off/);
  expect(run(line)).not.toContain('"entries"');
});
