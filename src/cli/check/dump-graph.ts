/** `--dump-graph FILE`: writes the graph before the check begins, unless a limit or an interrupt comes first. */
import { setTimeout as timeout } from "node:timers/promises";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { checkOptions } from "../../check/options/options.ts";
import { interrupted } from "../../check/system/interrupt.ts";
import type { Arguments } from "../arguments.ts";
import { rawOptions } from "../raw-options.ts";

export async function dumpGraph(given: Arguments, file: string): Promise<void> {
  const { secondsMax } = checkOptions(rawOptions(given), "command").search;
  const thread = new SpecThread<typeof import("./graph-file.ts")>(
    new URL("./graph-file.js", import.meta.url),
  );
  const timeUp = secondsMax === null ? [] : [timeout(secondsMax * 1000, "over", { ref: false })];
  const ended = await Promise.race([thread.callOnce("writeGraph", given, file), ...timeUp]).catch(
    notInterrupted,
  );
  if (ended === "over")
    process.stderr.write(`dscheck: the time was up before ${file} (--dump-graph) could be written\n`);
}

/** An interrupt also ends the check that follows, and the check reports it. */
function notInterrupted(error: unknown): "over" {
  if (interrupted.aborted) return "over";
  throw error;
}
