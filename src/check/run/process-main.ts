/** The entry point of the process that process.ts starts. */

import { keepThreadPoolAwake } from "../../base/os/thread-pool.ts";
import { cacheBytecode } from "../../search/threads/bytecode.ts";
import { tuneCompiler } from "./compiler-flags.ts";

keepThreadPoolAwake();
tuneCompiler();
cacheBytecode("search process");
// A static import would load the program before the calls above.
await import("./process-program.ts");
