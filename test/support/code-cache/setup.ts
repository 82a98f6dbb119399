/** A setup file of vitest. It gives the code cache to the threads that a test starts in its own process. */
import { createRequire } from "node:module";
import { inject } from "vitest";

const { useCodeCache }: typeof import("./code-cache.cjs") = createRequire(import.meta.url)(
  "./code-cache.cjs",
);

useCodeCache(inject("codeCaches")!.slowFile);
