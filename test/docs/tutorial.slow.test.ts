/** Takes every step of the tutorial, in one project of `init`. `-u` writes the chapters anew, as for test/docs/documents.slow.test.ts. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../cli/binary.ts";
import { skipPacking } from "../support/no-packing.ts";
import { DocumentProject } from "./document-project.ts";
import { CHAPTERS } from "./pages.ts";

skipPacking();

const chapters = CHAPTERS.map((name) => ({ name, text: readFileSync(join(ROOT, name), "utf8") }));

test("the commands print what the chapters show, and each chapter's files compile", {
  tags: "costly",
  timeout: 600_000,
}, async ({ onTestFinished }) => {
  const project = new DocumentProject(chapters.map(({ text }) => text).join("\n"), { hasSizes: true });
  onTestFinished(() => project.remove());
  project.init();
  for (const { name, text } of chapters) {
    await expect(project.withOutput(text)).toMatchFileSnapshot(join(ROOT, name));
    expect(project.compile()).toBe("");
  }
});

test("the tutorial needs only the plain command until its gate", () => {
  const [beforeGate] = chapters
    .map(({ text }) => text)
    .join("\n")
    .split("\n## Gate each change\n");
  const commands = beforeGate!.match(/(?<=npx dscheck )(?!init ).*/g)!;
  expect(commands.filter((words) => !/^\S+\.ts$/.test(words))).toEqual([]);
});

test.each(chapters)("$name ends with a bug and its repair", ({ text }) => {
  expect(text.match(/\b(?:VIOLATED|HOLDS)\b/g)?.slice(-2)).toEqual(["VIOLATED", "HOLDS"]);
});
