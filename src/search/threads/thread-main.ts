/** The entry point of every thread that runs specs. */

import { cacheBytecode } from "./bytecode.ts";

cacheBytecode("worker");
// A static import would load the program before the call above.
void import("./host.ts");
