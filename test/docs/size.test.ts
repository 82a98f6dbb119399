/** The manual stays short. To make room for a new subject, remove text that the manual repeats; do not compress sentences. */
import { expect, test } from "vitest";
import { readText } from "../../.vitepress/links.js";
import { ROOT } from "../cli/binary.ts";
import { PAGES } from "./pages.ts";

/** The internals are for maintainers, and the reference is generated. */
const userPages = PAGES.filter((page) => !/^docs\/(?:internals|reference)\//.test(page));

test("the manual has at most 42 pages", () => {
  expect(userPages).toContain("docs/commands/CLI.md");
  expect(userPages.length).toBeLessThanOrEqual(42);
});

test("the manual has at most 54,000 words, as wc counts them", () => {
  const words = userPages.flatMap((page) => readText(ROOT, page).match(/\S+/g) ?? []);
  expect(words.length).toBeLessThanOrEqual(54_000);
});

test("README.md has at most 130 lines", () => {
  expect(readText(ROOT, "README.md").trimEnd().split("\n").length).toBeLessThanOrEqual(130);
});
