/** How `dscheck tlc` reads TLC's command line. */
import { delimiter, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parseArguments } from "../../../src/check/command-line/arguments.ts";
import { translate } from "../../../src/cli/tlc/flags.ts";
import { Scratch } from "../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const read = (line: string) => translate(line.split(" "));

test.each([
  ["Raft", "Raft.tla --workers 1"],
  ["-difftrace Raft.tla -workers auto -config Small", "Raft.tla --config Small.cfg --verbose"],
  [
    "-difftrace -workers 2 -workers 3 -config Raft.tla Raft",
    "Raft.tla --config Raft.tla --workers 3 --verbose",
  ],
  [
    "-deadlock -continue -coverage 1 -difftrace Raft",
    "Raft.tla --workers 1 --no-deadlock --continue --coverage --verbose",
  ],
  ["--max-depth 3 --quiet --workers 2 Raft", "Raft.tla --max-depth 3 --quiet --workers 2"],
  ["-Dtlc2.TLC.stopAfter=60 -difftrace Raft", "Raft.tla --max-seconds 60 --workers 1 --verbose"],
  [
    "-recover kept -checkpoint 5 -difftrace Raft",
    "Raft.tla --workers 1 --verbose --checkpoint kept --checkpoint-minutes 5",
  ],
  [
    "-Dtlc2.tool.impl.Tool.cdot=true tlc2.TLC -modelcheck -noTE -checkpoint 0 -lncheck final -difftrace Raft",
    "Raft.tla --workers 1 --verbose",
  ],
  ["-difftrace --format json Raft", "Raft.tla --format json --workers 1"],
])("%s is %s", (line, words) => {
  expect(read(line).words.join(" ")).toBe(words);
  expect([...read(line).ignored]).toEqual([]);
});

test("the directories of TLA-Library and of the class path that have modules are libraries", () => {
  const [a, b] = ["a", "b"].map((name) => join(scratch.write(`${name}/M.tla`, ""), "..")) as [string, string];
  const { words } = translate([`-DTLA-Library=${a}${delimiter}missing`, "-cp", b, "Raft"]);
  expect(words.slice(1, 5)).toEqual(["--library", a, "--library", b]);
});

test("an absolute path of the spec puts its directory first for the configuration", () => {
  const config = scratch.write("Small.cfg", "");
  expect(translate(["-config", "Small", join(scratch.directory, "Raft")]).words[2]).toBe(config);
});

test.each([
  "-dumptrace tlc t.tlc",
  "-Dtlc2.tool.Simulator.extendedStatistics=true",
  "--add-opens a/b=c",
  "--add-opens=a/b=c",
])("%s is ignored with a note", (option) => {
  const { ignored, traces, words } = read(`${option} Raft`);
  expect([[...ignored.keys()], traces, words]).toEqual([[option], [], read("Raft").words]);
});

test("every option without an effect is listed", () => {
  const line =
    "-Xmx4g -XX:+UseParallelGC -Dfile.encoding=UTF-8 -fp 3 -gzip -cleanup -depth 4 -metadir m Raft";
  expect([...read(line).ignored.keys()].join(", ")).toBe(
    "-Xmx4g, -XX:+UseParallelGC, -Dfile.encoding=UTF-8, -fp 3, -gzip, -cleanup, -depth, -metadir",
  );
});

test.each([
  ["-dfid 5 Raft", "the option -dfid is not supported; use --max-depth N to limit the depth of the search"],
  ["-view Raft", "the option -view is not supported; see dscheck tlc --help"],
  [
    "-Dtlc2.overrides.TLCOverrides=Mine Raft",
    "the option -Dtlc2.overrides.TLCOverrides=Mine is not supported; see dscheck tlc --help",
  ],
  ["Raft -config", "-config needs a value"],
  ["-coverage Raft.tla Raft", "-coverage Raft.tla: expected a whole number, 0 or more"],
  ["-deadlock", "expected one spec, got none; usage: dscheck tlc [options] Spec"],
])("%s is refused", (line, message) => {
  expect(() => read(line)).toThrow(expect.objectContaining({ code: 1, message }));
});

test.each([
  ["-deadlock", "use --no-deadlock, or "],
  ["-config", "use --config, or "],
  ["-gzip", ""],
])("a check that is given %s names the right spelling", (flag, own) => {
  expect(() => parseArguments(["Raft.tla", flag])).toThrow(
    `unknown option ${flag}; ${own}run "dscheck tlc [options] Spec", which accepts TLC's options`,
  );
});
