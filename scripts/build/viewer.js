/**
 * Bundles the viewer into dist/viewer: a self-contained script for each page, and one style sheet. This file is
 * JavaScript because the build runs it on the oldest supported Node, before anything is compiled.
 */
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const APP = new URL("../../src/viewer/app/", import.meta.url);

// The scripts of the report page and of the `dscheck explore` page. Both pages use the same style sheet.
const ENTRIES = ["viewer.tsx", "explore.tsx"];

/** @param {string} path */
const source = (path) => fileURLToPath(new URL(path, APP));

await build({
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
