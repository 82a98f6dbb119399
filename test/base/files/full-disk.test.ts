/** Files that dscheck writes while the disk is full. A write then stores the start of its text, and throws. */
import * as fs from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { withChecksum } from "../../../src/base/files/authorship.ts";
import { writeReport } from "../../../src/check/command-line/report-files.ts";
import { unwritten } from "../../../src/check/command-line/unwritten.ts";
import { lockCheckpoint } from "../../../src/check/stored-searches/checkpoints/checkpoint-lock.ts";
import { Scratch } from "../../cli/binary.ts";
import { IS_WINDOWS } from "../../support/platform.ts";

const OLD = withChecksum('{"run":1}\n', "blanks");
const NEW = '{"run":2}\n';

const disk = vi.hoisted(() => ({ isFull: false }));

vi.mock("node:fs", async (original) => {
  const real = await original<typeof fs>();
  const writeFileSync = (file: fs.PathOrFileDescriptor, text: string): void => {
    real.writeFileSync(file, disk.isFull ? text.slice(0, 1) : text);
    if (disk.isFull) throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
  };
  return { ...real, writeFileSync };
});

let scratch: Scratch;
beforeEach(() => {
  disk.isFull = false;
  scratch = new Scratch();
});
afterEach(() => scratch.remove());

test("a report that cannot be written leaves the earlier one whole, and no other file", () => {
  const file = scratch.write("report.json", OLD);
  disk.isFull = true;
  writeReport({ kind: "json", file, inputs: [] }, { file, text: NEW });
  expect(unwritten.splice(0).map(({ message }) => message)).toEqual([
    `cannot write the report ${file}, so it is still that of an earlier run: no space left on device`,
  ]);
  expect(fs.readFileSync(file, "utf8")).toBe(OLD);
  expect(fs.readdirSync(scratch.directory)).toEqual(["report.json"]);
});

test.skipIf(IS_WINDOWS)("a report keeps a link to its file, and the file's permissions", () => {
  const [target, file] = [scratch.write("kept/report.json", OLD), join(scratch.directory, "link.json")];
  fs.chmodSync(target, 0o600);
  fs.symlinkSync("kept/report.json", file);
  writeReport({ kind: "json", file, inputs: [] }, { file, text: NEW });
  expect([fs.readFileSync(target, "utf8"), fs.statSync(target).mode & 0o777]).toEqual([
    withChecksum(NEW, "blanks"),
    0o600,
  ]);
});

test("a lock that cannot be written does not block the next search", () => {
  disk.isFull = true;
  expect(() => lockCheckpoint(scratch.directory)).toThrow(/cannot write checkpoints .*no space left/);
  expect(fs.readdirSync(scratch.directory)).toEqual([]);
});
