/** Any number of rounds, in the commands and on the packaged specs. */
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../../src/base/errors.ts";
import { dscheck, Scratch, specText } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const packaged = (spec: string): string =>
  fileURLToPath(new URL(`../../../../specs/${spec}`, import.meta.url));

function check(spec: string, words: string, more: readonly string[] = []) {
  const { code, stdout, stderr } = dscheck([packaged(spec), ...words.split(" "), ...more], scratch.directory);
  return { code, text: (stdout + stderr).replaceAll(/\s+/g, " ") };
}

test("the report names what is unlimited, and its assumption", { tags: "costly" }, () => {
  const { code, text } = check(
    "raft.ts",
    "--nodes 2 --set maxElections=any --set requests=1 --faults restart=any --only guarantees --reduce",
  );
  expect(code).toBe(EXIT.ok);
  expect(text).toMatch(/restart=any maxElections states checked any \d+ sets/);
  expect(text).toContain("Assumed but not checked: the spec treats large round numbers like the first 6");
});

test("a violation has a trace with real ballots", { tags: "costly" }, () => {
  const { code, text } = check("plain/paxos.ts", "--set ballots=any --set bug=votes-ignored --reduce");
  expect(code).toBe(EXIT.invariant);
  expect(text).toMatch(/chosen.{0,40}\{1, 2\}/);
});

test("a stale message with an effect gives no verdict, but a bounded command", { tags: "costly" }, () => {
  const { code, text } = check(
    "plain/paxos.ts",
    "--nodes 2 --set ballots=any --set bug=promise-broken --reduce",
  );
  expect(code).toBe(EXIT.rule);
  expect(text).toMatch(
    /action HandleAccept at \S+ has an effect .* --set ballots=3 --set bug=\S+ --no-deadlock --simulate/,
  );
});

test("a refinement whose abstract spec needs the number of rounds is refused before the search", () => {
  const { code, text } = check("raft.ts", "--set maxElections=any --reduce", [
    "--refines",
    packaged("replicated-log.ts"),
    "--map",
    packaged("replicated-log/raft.ts"),
  ]);
  expect(code).toBe(EXIT.option);
  expect(text).toMatch(/--refines: the map computes .* give maxElections a number/);
});

test("a refinement map that reads several nodes is refused with a bounded command", {
  tags: "costly",
}, () => {
  scratch.write("abstract.ts", specText());
  scratch.write(
    "map.ts",
    `import { defineRefinement } from "dscheck";
export default defineRefinement({
  state: (s, { server }, { node }) => ({ on: node.some((i) => s.get(server, i).log.size > 0) }),
});`,
  );
  const { code, text } = check(
    "raft.ts",
    "--nodes 2 --set maxElections=any --only guarantees --reduce --refines abstract.ts --map map.ts",
  );
  expect(code).toBe(EXIT.rule);
  expect(text).toMatch(/Refines reads more than .* Check a bounded model: .* --set maxElections=3/);
  expect(text).not.toContain("--skip-property");
});
