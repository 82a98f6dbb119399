/** A copy of a spec with simplifications says when it has outgrown their justification. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { readOriginals } from "../../src/check/shortcuts/edited-copy.ts";
import { dscheck, Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test.for(readOriginals())("the list of $spec has all its actions and simplifications", (original) => {
  const file = `specs/${original.spec}`;
  const text = readFileSync(file, "utf8");
  const options = text.includes("progress: flag") ? ["--set", "progress=true"] : [];
  const { actions } = JSON.parse(dscheck(["describe", file, ...options, "--format", "json"]).stdout);
  const names = actions.flatMap(({ name, fault }: { name: string; fault: unknown }) => (fault ? [] : name));
  expect(original.actions).toEqual(names);
  const declared = [...text.matchAll(/m\.simplifies\((\[.*\])\)/g)].flatMap(([, list]) => JSON.parse(list));
  expect(original.simplifications).toEqual(declared);
});

function checkOfCopy(added: string): [code: number | null, text: string] {
  const text = readFileSync("specs/plain/paxos.ts", "utf8")
    .replace('"plain-paxos"', '"mine"')
    .replace("    m.guarantees(", `${added}\n$&`);
  const { code, stdout } = dscheck([scratch.write("mine.ts", text), "--strict"]);
  return [code, stdout.replaceAll(/\s+/g, " ")];
}

test("a copy with a new action names it and the paper's version, and still passes under --strict", () => {
  const [code, text] = checkOfCopy(
    'm.action("Abandon", { i: nodes }, (s, { i }) => s.update(server, i, (me) => me.merge(IDLE)));',
  );
  expect(code).toBe(0);
  expect(text).toContain(
    "the shortcuts are sound with Abandon (they were justified only for the original, specs/plain/paxos.ts; dscheck's examples/paper/paxos.ts has none)",
  );
});

test("a copy with only a new property gets no such assumption", () => {
  const [code, text] = checkOfCopy('m.invariant("Few", (s) => s.get(chosen).size < 5);');
  expect([code, text.includes("justified")]).toEqual([0, false]);
});
