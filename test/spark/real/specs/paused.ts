/** Counts to 4. The step from 2 waits on an executor while the file in PAUSE_FILE exists. */
import { existsSync, writeFileSync } from "node:fs";
import { defineSpec } from "dscheck";

function pause(): void {
  const file = process.env.PAUSE_FILE!;
  if (!process.argv[1]?.endsWith("expanding-program.js")) return;
  writeFileSync(`${file}.reached`, "");
  while (existsSync(file)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
}

export default defineSpec({
  name: "paused",
  model(m) {
    const count = m.cell<number>("count", 0);
    m.action("Count", {}, (s) => {
      if (s.get(count) === 2) pause();
      return s.set(count, Math.min(4, s.get(count) + 1));
    });
    m.invariant("Small", (s) => s.get(count) <= 4);
    m.final("Counted", (s) => s.get(count) === 4);
    m.accept("spark-data:access", "the file only delays a step");
  },
});
