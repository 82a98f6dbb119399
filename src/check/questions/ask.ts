/** Asks a question about a spec's declarations, in a thread of its own. No question runs a search. */

import { EXIT, writeInternalError } from "../../base/errors.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { makeRoom } from "../../search/make-room.ts";
import { errorData } from "../errors/error-data.ts";
import type { BundleFile } from "../load/bundle.ts";
import { SpecThread } from "../load/spec-thread.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { AnswerOf, QuestionName, RequestOf } from "./thread.ts";

/** A thread takes about this much before it can stop at the memory limit. */
const STARTING_BYTES = 48 * 2 ** 20;

export interface QuestionedCheck {
  readonly bundle: BundleFile;
  readonly options: CheckedOptions;
  readonly run: RunInfo;
  readonly signal: AbortSignal | undefined;
  /** This limit ends a spec that never returns for other parameters. */
  readonly secondsMax: number;
}

/** "refused": the spec has thrown. "unknown": the question has had no time or memory, or was interrupted. */
interface Unanswered {
  readonly outcome: "refused" | "unknown";
  readonly because: string;
}

const NO_TIME: Unanswered = { outcome: "unknown", because: "the time has run out" };

export const NO_MEMORY: Unanswered = { outcome: "unknown", because: "--max-memory leaves no room" };

export async function ask<Name extends QuestionName>(
  { run, options, bundle, signal = new AbortController().signal, secondsMax }: QuestionedCheck,
  name: Name,
  request: RequestOf<Name>,
): Promise<{ readonly outcome: "answered"; readonly answer: AnswerOf<Name> } | Unanswered> {
  if ((await makeRoom(options.search.memoryBytesMax)) < STARTING_BYTES) return NO_MEMORY;
  if (signal.aborted) return NO_TIME;
  const spec = { file: run.file, bundle, parameters: run.parameters };
  const thread = new SpecThread<typeof import("./thread.ts")>(new URL("./thread.js", import.meta.url));
  try {
    const answer = await thread.callInTime({ secondsMax, signal }, "answer", name, spec, request);
    return { outcome: "answered", answer: answer as AnswerOf<Name> };
  } catch (error) {
    const { code, message, stack } = errorData(error);
    if (code === EXIT.internal) writeInternalError(stack!);
    return code === EXIT.interrupted ? NO_TIME : { outcome: "refused", because: message };
  }
}
