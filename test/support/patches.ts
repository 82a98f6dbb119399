/** A setup file of vitest. Tests that import files of src directly pass no entry point, so this does what one would do. */
import "../../src/sanitizer/patches/index.ts";
import { keepThreadPoolAwake } from "../../src/base/os/thread-pool.ts";

keepThreadPoolAwake();
