/** A setup file of vitest. Tests that import files of src directly pass no entry point that would install the patches. */
import "../../src/guard/patches/index.ts";
