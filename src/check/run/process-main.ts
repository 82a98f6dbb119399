/** The entry point of the process that process.ts starts. */
import { keepThreadPoolAwake } from "../../base/os/thread-pool.ts";

keepThreadPoolAwake();
// A static import would load the program before the call above.
await import("./process-program.ts");
