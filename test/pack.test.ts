/** Results of packing on which only speed depends, so that no other test would miss them. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

/** An import of a chunk at the top level of a packed module, static or awaited. */
const IMPORT = /^(?:import |\} from |await import\()"(\.[^"]+)"\)?;$/gm;

/** Returns the text of a packed module and of all chunks that load with it. */
function loadedWith(name: string): string {
  const urls = new Set([new URL(`../dist/${name}`, import.meta.url).href]);
  let all = "";
  for (const url of urls) {
    const text = readFileSync(new URL(url), "utf8");
    for (const [, path] of text.matchAll(IMPORT)) urls.add(new URL(path!, url).href);
    all += text;
  }
  return all;
}

test("the constants of the loop are constants", () => {
  expect(loadedWith("search/worker-thread.js").match(/^\w+(?= EFFECT_COUNTS =)/gm)).toEqual(["const"]);
});

test("the thread that watches a search does not load Immutable.js", () => {
  expect(loadedWith("check/run/process-main.js")).toContain("function checkHere(");
  const loads = (name: string) => loadedWith(name).includes('from "immutable/');
  expect([loads("check/run/process-main.js"), loads("search/worker-thread.js")]).toEqual([false, true]);
});
