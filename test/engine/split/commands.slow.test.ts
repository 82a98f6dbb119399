import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { ofOtherBuild } from "../../support/other-build.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Writes a spec whose states are the 2^11 subsets of 11 messages. `more` stands in line 8. */
function specWith(more: string): string {
  return scratch.write(
    "spec.ts",
    `import { defineSpec, value } from "dscheck";
    import { Map, Range, Record, Set, update, updateIn } from "immutable";
    export default defineSpec({ name: "subsets", parameters: {}, model(m) {
      const sent = m.cell("sent", Set());
      const message = (n) => value({ n });
      m.action("Send", { n: Range(0, 11) }, (s, { n }) => s.update(sent, (all) => all?.add(message(n)) ?? null));
      m.reachable("All", (s) => s.get(sent)?.size === 11);
      ${more} } });`,
  );
}

/** Returns the verbose report, because only that form names the split variables. */
function run(...words: string[]): string {
  const { stdout, stderr } = dscheck([...words, "--verbose"]);
  return (stdout + stderr).replaceAll(/\s+/g, " ");
}

test("a comparison by identity has the search repeated on whole values, which find the violation", {
  tags: "costly",
}, () => {
  const report = run(
    specWith(
      `m.invariant("Lacks", (s) => s.get(sent).size < 5 || s.get(sent).delete(message(12)) !== s.get(sent));
      m.final("Any", () => true);`,
    ),
  );
  expect(report).toMatch(/VIOLATED.*Lacks/);
  expect(report).toMatch(
    /Each Set or Map was stored as one value.*spec\.ts:8: Lacks: depends on the object identity/,
  );
});

test("a variable stays whole if a later value does not fit", { tags: "costly" }, () => {
  const report = run(specWith(`m.action("End", (s) => s.get(sent)?.size === 11 && s.set(sent, null));`));
  expect(report).toContain("2,049 distinct");
  expect(report).not.toContain("stored key by key");
});

test("a split search continues from its checkpoint", { tags: "costly" }, () => {
  const file = specWith("");
  const checkpoint = ["--checkpoint", join(dirname(file), "checkpoint")];
  expect(run(file, ...checkpoint, "--max-states", "1000")).toMatch(/sent: stored key by key.*STOPPED/);
  const report = run("resume", checkpoint[1]!);
  expect(report).toMatch(/sent: stored key by key.*22,529 generated, 2,048 distinct/);
  expect(report).not.toContain("the search restarts");
});

test("a search that was stopped before its variables were split splits them when it is resumed", {
  tags: "costly",
}, () => {
  const file = specWith("");
  const directory = join(dirname(file), "early");
  expect(run(file, "--checkpoint", directory, "--max-states", "10")).not.toContain("stored key by key");
  expect(run("resume", directory)).toMatch(
    /sent: stored key by key.*22,529 generated, 2,048 distinct.*the search restarts/,
  );
});

test("a search that an earlier release began keeps its states, also when it is resumed again", () => {
  const file = specWith("");
  const directory = join(dirname(file), "released");
  run(file, "--checkpoint", directory, "--max-states", "10");
  const manifest = join(directory, "checkpoint.json");
  writeFileSync(manifest, ofOtherBuild(readFileSync(manifest, "utf8"), { about: { version: "0.10.0" } }));
  const reports = [run("resume", directory, "--max-states", "30"), run("resume", directory)];
  expect(reports[0]).toMatch(/STOPPED.*the search continues/);
  expect(reports[1]).toContain("22,529 generated, 2,048 distinct");
  expect(reports.join()).not.toMatch(/the search restarts|stored key by key/);
});

test("a resumed search does not split again after that has failed, or with --no-split", {
  tags: "costly",
}, () => {
  const file = specWith(
    `m.invariant("Same", (s) => s.get(sent).size < 5 || s.get(sent).delete(message(12)) === s.get(sent));`,
  );
  const directory = join(dirname(file), "whole");
  for (const words of [
    ["--max-states", "1200"],
    ["--max-states", "10", "--no-split"],
  ]) {
    expect(run(file, "--checkpoint", directory, ...words)).toContain("STOPPED");
    const report = run("resume", directory);
    expect(report).toContain("22,529 generated, 2,048 distinct");
    expect(report).not.toContain("the search restarts");
  }
});

test("a filter that counts its calls is given all members", { tags: "costly" }, () => {
  const report = run(
    specWith(`const out = m.cell("out", 0);
    const ofSix = (s) => { let n = 0; return s.get(sent).filter(() => ++n > 0).filter(() => n === 6); };
    m.action("Note", {}, { x: ofSix }, (s) => s.set(out, 1));
    m.invariant("Never", (s) => s.get(out) === 0);`),
  );
  expect(report).toMatch(/sent: stored key by key.*VIOLATED.*Never/);
});

test("a filter that keeps members in a mutable Set is given all members", () => {
  const report = run(
    specWith(`const seen = Set().asMutable();
    const fresh = (s) => seen.clear() && s.get(sent);
    const isSeen = m.cell("isSeen", false);
    m.action("Look", {}, { x: (s) => fresh(s).filter((x) => seen.add(x).size === 9) }, (s) => s.set(isSeen, true));
    m.invariant("Unseen", (s) => !s.get(isSeen));`),
    "--no-audit",
  );
  expect(report).toMatch(/VIOLATED.*Unseen/);
});

test("--no-split keeps a Set whole, with the same counts", { tags: "costly" }, () => {
  const report = run(specWith(""), "--no-split");
  expect(report).toContain("22,529 generated, 2,048 distinct");
  expect(report).not.toContain("stored key by key");
});

test("a default value that update() gets back stays out of the Map", () => {
  const report = run(
    specWith(`const keeps = (all) => Set().toMap().update(1, all, (same) => same.delete(12)).has(1);
    m.invariant("Kept", (s) => s.get(sent).size < 5 || keeps(s.get(sent)));`),
    "--no-audit",
  );
  expect(report).toMatch(/returns an equal value.*VIOLATED.*Kept/);
});

test.each([
  ["a record that holds it", 'Map().update(1, Box({ of: all }), (box) => box.set("of", same))'],
  ["the function update()", "update(Map(), 1, all, () => same)"],
  ["the function updateIn()", "updateIn(Map(), [1], all, () => same)"],
])("a default value that comes back through %s stays out of the Map", { tags: "costly" }, (_, updated) => {
  const report = run(
    specWith(`const Box = Record({ of: null }, "Box");
    const keeps = (all, same = all.delete(12)) => ${updated}.has(1);
    m.invariant("Kept", (s) => s.get(sent).size < 5 || keeps(s.get(sent)));`),
    "--no-audit",
  );
  expect(report).toMatch(/returns an equal value.*VIOLATED.*Kept/);
});

test("a step that adds more members than an effect has room for is made on whole values", {
  tags: "costly",
}, () => {
  const report = run(
    specWith(`const more = Range(11, 33000).map(message);
    m.action("Flood", (s) => s.get(sent).size === 11 && s.update(sent, (all) => all.union(more)));
    m.invariant("Few", (s) => s.get(sent).size < 33000);`),
    "--no-audit",
  );
  expect(report).toMatch(/changes more than 32767 members.*VIOLATED.*Few/);
});

test("a history does not fail the search in a step for one member, where the action throws for another", {
  tags: "costly",
}, () => {
  const report = run(
    specWith(`const log = m.history("log", 0, () => { throw new Error("in the history"); });
    m.action("Take", { x: sent }, (s, { x }) => {
      if (s.get(sent).size < 6 || !s.get(sent).has(message(9))) return;
      if (x.n === 9) throw new Error("in the action");
      return s.record(log, x.n);
    });`),
    "--no-audit",
  );
  expect(report).toMatch(/Verdict FAILED.*Take.*in the action/);
});

test("the per-node Maps of Paxos are split, and the result is the same after a resume and with any number of workers", {
  tags: "costly",
}, () => {
  const directory = join(scratch.directory, "paxos");
  const paxos = [
    "specs/classic/simplified-paxos.ts",
    "--nodes",
    "3",
    "--set",
    "maxBallot=3",
    "--set",
    "values=2",
  ];
  const counts = /States .*? 0 queued/.exec(run(...paxos, "--no-split"))![0];
  expect(run(...paxos, "--checkpoint", directory, "--max-states", "100")).not.toContain("stored key by key");
  for (const words of [
    [...paxos, "--workers", "1"],
    [...paxos, "--workers", "3"],
    ["resume", directory],
  ]) {
    const report = run(...words);
    expect(report).toContain("sentP1b, sentP2a and sentP2b: stored key by key");
    expect(report).toContain(counts);
  }
});
