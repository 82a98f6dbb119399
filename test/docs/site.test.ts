/** The input of the site that `npm run docs` builds, and the links of all documents. */
import { expect, onTestFinished, test } from "vitest";
import { siteOf } from "../../.vitepress/pages.js";
import { REFERENCE_TITLES } from "../../.vitepress/reference/titles.js";
import { sidebarOf } from "../../.vitepress/sidebar.js";
import { ROOT, Scratch } from "../cli/binary.ts";
import { PAGES } from "./pages.ts";

function siteWith(files: Record<string, string>) {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  for (const [name, text] of Object.entries(files)) scratch.write(name, text);
  return siteOf(scratch.directory);
}

test("no document has a dead link, and the site and its sidebar have every page of the manual", () => {
  const { files, deadLinks } = siteOf(ROOT);
  expect(deadLinks).toEqual([]);
  const pages = PAGES.filter((page) => !page.endsWith("/README.md"));
  expect(pages.filter((page) => !files.has(page))).toEqual([]);
  const listed = sidebarOf(ROOT).flatMap(({ items }) => items.map(({ link }) => link.slice(1)));
  expect(listed.sort()).toEqual([...pages, ...Object.keys(REFERENCE_TITLES)].sort());
});

test("the sidebar shows the titles of the pages", () => {
  expect(sidebarOf(ROOT)[0].items[0]).toEqual({
    text: "1. An election, with messages and restarts",
    link: "/docs/tutorial/INVARIANT.md",
  });
});

test.each(["\n", "\r\n"])("a missing file or heading is a dead link, with the line end %j", (end) => {
  const { deadLinks } = siteWith({
    "README.md":
      "[a](A.md#mignore-and-more) [b](A.md#comment) [c](gone.ts) `list[0](x)` [d](https://example.org)",
    "A.md": ["# `m.ignore` and more", "```sh", "# comment", "[e](code.md)", "```", "[f](#none)"].join(end),
  });
  expect(deadLinks).toEqual([
    "README.md: the link to A.md#comment is dead",
    "README.md: the link to gone.ts is dead",
    "A.md: the link to A.md#none is dead",
  ]);
});

test("a linked source file gets a page, and is also served unchanged, as text", () => {
  const { files, sources } = siteWith({ "README.md": "[`spec`](spec.ts)", "spec.ts": "list[0](x);" });
  expect(files.get("index.md")).toContain("[`spec`](./spec.ts.html)");
  expect([...sources]).toEqual([["spec.ts", "list[0](x);"]]);
  expect(String(files.get("public/spec.ts.txt"))).toBe("list[0](x);");
});
