/** `--dump-graph FILE`: writes the state graph before the check starts. Gives up at --max-seconds or an interrupt. */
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
  const why = interrupted.aborted ? "the check was interrupted" : "the time limit was reached";
  if (ended === "over") process.stderr.write(`dscheck: ${why}, so ${file} (--dump-graph) was not written\n`);
}

/** Ignores the error if the user interrupted, because the check that runs next reports the interrupt. */
function notInterrupted(error: unknown): "over" {
  if (interrupted.aborted) return "over";
  throw error;
}
