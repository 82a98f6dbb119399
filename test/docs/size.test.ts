/** The manual stays short. To make room for a new subject, remove text that the manual repeats; do not compress sentences. */
import { expect, test } from "vitest";
import { readText } from "../../.vitepress/links.js";
import { ROOT } from "../cli/binary.ts";
import { PAGES } from "./pages.ts";

/** The internals are for maintainers, and the reference has lists for look-up. */
const userPages = PAGES.filter((page) => !/^docs\/(?:internals|reference)\//.test(page));

/** Counts as wc does. */
function wordCount(pages: readonly string[]): number {
  return pages.flatMap((page) => readText(ROOT, page).match(/\S+/g) ?? []).length;
}

test("the manual has at most 32 pages", () => {
  expect(userPages).toContain("docs/commands/CLI.md");
  expect(userPages.length).toBeLessThanOrEqual(32);
});

test("the manual has at most 42,000 words", () => {
  expect(wordCount(userPages)).toBeLessThanOrEqual(42_000);
});

test("all pages, with the reference and the internals, have at most 92,000 words", () => {
  expect(wordCount(PAGES)).toBeLessThanOrEqual(92_000);
});

test("README.md has at most 100 lines", () => {
  expect(readText(ROOT, "README.md").trimEnd().split("\n").length).toBeLessThanOrEqual(100);
});

test("the guides name no method of a search, outside the output of a command", () => {
  const guides = ["README.md", ...userPages].filter((page) => page !== "docs/about/LIMITS.md");
  const method = /ordinary search|search(?:es)? by paths|sets of states|search of sets|relaxed search/i;
  const proseOf = (page: string): string => readText(ROOT, page).replaceAll(/^```.*?^```$/gms, "");
  expect(guides.filter((page) => method.test(proseOf(page).replaceAll("\n", " ")))).toEqual([]);
});
