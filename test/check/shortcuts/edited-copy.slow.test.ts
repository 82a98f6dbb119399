/** A copy of a spec with simplifications says when it has outgrown their justification. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { readOriginals } from "../../../src/check/shortcuts/edited-copy.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test.for(readOriginals())("the list of $spec has all its actions and simplifications", (original) => {
  const text = readFileSync(`specs/${original.spec}`, "utf8");
  const file = scratch.write(original.spec, text);
  // Some actions exist only with this setting.
  const options = text.includes('"free"') ? ["--set", "election=free"] : [];
  const { actions } = JSON.parse(dscheck(["describe", file, ...options, "--format", "json"]).stdout);
  const names = actions.flatMap(({ name, fault }: { name: string; fault: unknown }) => (fault ? [] : name));
  expect(original.actions).toEqual(names);
  const faults = [...text.matchAll(/m\.action\("(\w+)".*\{ fault: /g)].map(([, name]) => name);
  expect(original.faults).toEqual(faults);
  const [declaration] = /m\.simplifies\(\{\n[^}]*/.exec(text)!;
  const declared = [...declaration.matchAll(/^ {6}"?([a-z ]+)"?:/gm)].map(([, name]) => name);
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
    `the shortcuts are sound with "Abandon" (they were justified only for the original, specs/plain/paxos.ts; dscheck's examples/paper/paxos.ts has none)`,
  );
});

test("a copy with only a new property gets no such assumption", () => {
  const [code, text] = checkOfCopy('m.invariant("Few", (s) => s.get(chosen).size < 5);');
  expect([code, text.includes("justified")]).toEqual([0, false]);
});

test.each([
  [
    'm.action("Abandon", { i: nodes }, (s, { i }) => s.update(server, i, (me) => me.merge(IDLE)), { fault: true });',
    "Abandon",
  ],
  ['m.receive("Overhear", net, () => undefined);', "Overhear"],
])("a copy with %s names it", (added, name) => {
  expect(checkOfCopy(added)[1]).toContain(`the shortcuts are sound with "${name}" (`);
});

test("a handler that takes any message counts as new, and a comment in the star of Zab does not", () => {
  const paxos = readFileSync("specs/plain/paxos.ts", "utf8").replace(
    'net, "Accepted", (s, { from, to: i, ballot }) => {',
    'net, (s, { type, from, to: i, ballot }) => { if (type !== "Accepted") return;',
  );
  const assumedIn = (text: string) =>
    dscheck([scratch.write("copy.ts", text), "--nodes", "2"]).stdout.replaceAll(/\s+/g, " ");
  expect(assumedIn(paxos)).toContain('sound with the further messages of "HandleAccepted"');
  const star = assumedIn(`${readFileSync("specs/plain/zab-star.ts", "utf8")}// A comment.\n`);
  expect([star.includes("HOLDS"), star.includes("justified")]).toEqual([true, false]);
});
