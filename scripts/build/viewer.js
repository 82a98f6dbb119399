/** Bundles the viewer: a self-contained script for each page, and one style sheet. */
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const APP = new URL("../../src/viewer/app/", import.meta.url);

// The scripts of the report page and of the `dscheck explore` page. Both pages use the same style sheet.
const ENTRIES = ["viewer.tsx", "explore.tsx"];

/** @param {string} path */
const source = (path) => fileURLToPath(new URL(path, APP));

/** Returns the texts of the viewer's files, by their paths relative to dist. */
export async function buildViewer() {
  const { outputFiles } = await build({
    write: false,
    entryPoints: [...ENTRIES.map(source), source("viewer.css")],
    outdir: fileURLToPath(new URL("../../dist/viewer", import.meta.url)),
    bundle: true,
    minify: true,
    format: "iife",
    target: ["es2022", "chrome110", "firefox113", "safari16.4"],
    jsx: "automatic",
    jsxImportSource: "preact",
    charset: "utf8",
    legalComments: "inline",
    logLevel: "warning",
  });
  return new Map(outputFiles.map(({ path, text }) => [`viewer/${basename(path)}`, text]));
}
