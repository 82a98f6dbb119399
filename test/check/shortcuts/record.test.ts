/** The record of the sources whose shortcuts are trusted. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { specsWithShortcuts } from "../../../scripts/shortcuts/sources.js";
import { inSpecs } from "../../../src/base/os/packaged.ts";
import { areRecorded, readRecord, sourcesHash } from "../../../src/check/shortcuts/record.ts";
import { ROOT, Scratch } from "../../cli/binary.ts";

// Needs its own process: it reads the manifest with the built package.

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("the record has the present sources of all packaged specs with shortcuts", async () => {
  const present = (await specsWithShortcuts(ROOT)).map(({ spec, files }) => [spec, sourcesHash(files)]);
  const recorded = Object.entries(readRecord()).map(([spec, { text }]) => [spec, text]);
  expect(recorded, "run npm run shortcuts").toEqual(present);
});

test("only the texts of the files decide", () => {
  const text = readFileSync(inSpecs("plain/paxos.ts"), "utf8");
  const copy = scratch.write("mine.ts", `\uFEFF${text.replace(/\r?\n/g, "\r\n")}`);
  expect(areRecorded([copy])).toBe(true);
  expect(areRecorded([copy, inSpecs("plain/zab-star.ts")])).toBe(false);
  expect(areRecorded([scratch.write("paxos.ts", text.replace("nodes.majority", "1"))])).toBe(false);
});
