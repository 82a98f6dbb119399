/** The pages of the manual. */
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { slashed } from "../../src/base/os/paths.ts";

/** The path of each page in docs/ and its folders, from the root of the repository. */
export const PAGES: readonly string[] = readdirSync(fileURLToPath(new URL("../../docs", import.meta.url)), {
  recursive: true,
  encoding: "utf8",
})
  .filter((name) => name.endsWith(".md"))
  .map((name) => `docs/${slashed(name)}`)
  .sort();

/** The pages of the tutorial, in their order. */
export const CHAPTERS: readonly string[] = ["INVARIANT", "DESIGN"].map((name) => `docs/tutorial/${name}.md`);
