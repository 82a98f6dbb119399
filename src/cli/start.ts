/** bin/dscheck.js calls this. It prepares the process, and then loads the command. */

import { keepThreadPoolAwake } from "../base/os/thread-pool.ts";
import { cacheBytecode } from "../search/threads/bytecode.ts";

export async function start(words: readonly string[]): Promise<void> {
  keepThreadPoolAwake();
  cacheBytecode("command");
  // A static import would load the command before the calls above.
  await (await import("./main.ts")).main(words);
}
