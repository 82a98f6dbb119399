import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

export * from "playwright-core";

/** The script that tests a page's accessibility. */
export const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
