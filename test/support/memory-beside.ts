import { createRequire } from "node:module";
import { onTestFinished } from "vitest";

// A search in threads runs the built code.
const { countBeside }: typeof import("../../src/search/memory/memory-gauge.ts") = createRequire(
  import.meta.url,
)("../../dist/search/memory/memory-gauge.js");

/** Lets the searches of this test see other processes with this much memory. */
export function pretendBeside(bytes: () => number): void {
  countBeside(bytes);
  onTestFinished(() => countBeside(() => 0));
}
