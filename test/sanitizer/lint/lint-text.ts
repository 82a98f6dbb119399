import { type Linted, lint } from "../../../src/sanitizer/lint/lint.ts";

const FILES = [
  { name: "spec.ts", path: "/spec.ts", isOwn: true },
  { name: "node_modules/other/index.js", path: "/node_modules/other/index.js", isOwn: false },
];

/** Applies the lint rules to JavaScript, as if it were the code of a spec in a bundle. */
export function lintText(code: string): Partial<Linted> & { readonly mistake?: string } {
  return lint(`\n// spec.ts\n${code}`, FILES);
}
