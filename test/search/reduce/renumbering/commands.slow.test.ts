/** Any number of rounds, in the commands and on the packaged specs. */
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../../src/check/errors.ts";
import { dscheck, Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function check(spec: string, words: string) {
  const path = fileURLToPath(new URL(`../../../../specs/${spec}`, import.meta.url));
  const { code, stdout, stderr } = dscheck([path, ...words.split(" ")], scratch.directory);
  return { code, text: (stdout + stderr).replaceAll(/\s+/g, " ") };
}

test("the verdict names what is unlimited, and its assumption", () => {
  const { code, text } = check(
    "raft.ts",
    "--nodes 2 --set maxElections=any --set requests=1 --faults restart=any --only guarantees --reduce",
  );
  expect(code).toBe(EXIT.ok);
  expect(text).toContain("This covers any number of elections and restarts.");
  expect(text).toContain("ASSUMED, not checked: the spec treats large round numbers like the first 6");
});

test("a violation has a trace with real ballots", () => {
  const { code, text } = check("plain/paxos.ts", "--set ballots=any --set bug=votes-ignored --reduce");
  expect(code).toBe(EXIT.invariant);
  expect(text).toMatch(/chosen.{0,40}\{1, 2\}/);
});

test("a stale message with an effect gives no verdict, but a bounded command", () => {
  const { code, text } = check(
    "plain/paxos.ts",
    "--nodes 2 --set ballots=any --set bug=promise-broken --reduce",
  );
  expect(code).toBe(EXIT.rule);
  expect(text).toMatch(/action HandleAccept has an effect .* --set ballots=3 --reduce/);
});

test("the ordinary search is refused", () => {
  const { code, text } = check("plain/paxos.ts", "--set ballots=any");
  expect(code).toBe(EXIT.option);
  expect(text).toContain("add --reduce or --simulate, or give a number");
});
