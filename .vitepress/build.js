/** Builds the site in .vitepress/dist. A link to a missing file or heading fails the build. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "vitepress";
import { siteOf } from "./pages.js";
import { referencePages } from "./reference/index.js";
import { sourcePage } from "./source-page.js";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const INPUT = join(ROOT, ".vitepress/input");

const { files, sources, deadLinks } = siteOf(ROOT, await referencePages());
if (deadLinks.length > 0) {
  console.error(deadLinks.join("\n"));
  process.exit(1);
}

for (const [path, text] of sources) files.set(`public/${path}.html`, sourcePage(path, text));

rmSync(INPUT, { recursive: true, force: true });
for (const [path, content] of files) {
  mkdirSync(dirname(join(INPUT, path)), { recursive: true });
  writeFileSync(join(INPUT, path), content);
}
await build(ROOT);
console.log("The site is in .vitepress/dist. To read it, run: npm run docs:preview");
