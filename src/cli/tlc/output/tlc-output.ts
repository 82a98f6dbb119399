/** Decides which of TLC's messages are due at each stage of a run. Each method returns text for standard output. */

import { EXIT } from "../../../base/errors.ts";
import { packageVersion } from "../../../base/os/version.ts";
import type { ErrorData } from "../../../check/errors/error-data.ts";
import type { FinishedRun } from "../../../check/run/in-this-process.ts";
import type { Progress } from "../../../search/result.ts";
import type { RunningLog } from "../../check/check-command.ts";
import { closingMessages } from "./closing.ts";
import { refusalMessages } from "./errors.ts";
import {
  CODE,
  durationText,
  info,
  messageText,
  moduleOf,
  type OutputStyle,
  rangeText,
  type TlcMessage,
  timestamp,
} from "./message.ts";
import { initialStatesMessage, livenessMessage, progressMessage } from "./progress.ts";

/** As in TLC, progress is printed after three seconds, and then once a minute. */
const FIRST_PROGRESS_SECONDS = 3;
const PROGRESS_SECONDS = 60;

export class TlcOutput implements RunningLog {
  readonly #style: OutputStyle;
  readonly #modules: readonly string[];
  #hasStarted = false;
  #hasInitialStates = false;
  #isDeciding = false;
  #progressDueSeconds = FIRST_PROGRESS_SECONDS;

  /** `modules` are the absolute paths of the spec's modules. Only `-tool` prints them. */
  constructor(style: OutputStyle, modules: readonly string[]) {
    this.#style = style;
    this.#modules = modules;
  }

  get replacesDetails(): boolean {
    return this.#style.isLaunched === true;
  }

  progress(now: Progress): string {
    const messages = [...this.#start(), ...this.#initialStates(now.levels)];
    const isDeciding = now.isDeciding === true;
    // During a liveness check, a progress message would reset the status that an editor shows.
    if (!isDeciding && now.seconds >= this.#progressDueSeconds) {
      this.#progressDueSeconds = now.seconds + PROGRESS_SECONDS;
      messages.push(progressMessage(now, this.#style));
    }
    if (isDeciding && !this.#isDeciding) messages.push(livenessMessage(now));
    this.#isDeciding = isDeciding;
    return this.#text(messages);
  }

  beforeReport({ result }: FinishedRun): string {
    return `${this.#text([...this.#start(), ...this.#initialStates(result.levels)])}\n`;
  }

  afterReport(checked: FinishedRun, exitCode: number): string {
    return `\n${this.#text(closingMessages(checked, exitCode, this.#style))}`;
  }

  refusal(error: ErrorData): string {
    const parser = this.#style.isTool ? parserMessages(this.#modules, error) : [];
    return this.#text([...parser, ...refusalMessages(error)]);
  }

  /** An interrupted run has no last line. Editors then show it as stopped. */
  lastLine(exitCode: number): string {
    if (exitCode === EXIT.interrupted) return "";
    const elapsed = Math.round(performance.now());
    const duration = this.#style.isTool ? `${elapsed}ms` : durationText(elapsed);
    return this.#text([info(CODE.finished, `Finished in ${duration} at (${timestamp()})`)]);
  }

  #start(): TlcMessage[] {
    if (this.#hasStarted) return [];
    this.#hasStarted = true;
    const checker = `dscheck ${packageVersion()}`;
    return [
      this.#style.isSimulation
        ? info(CODE.simulationMode, `Running Random Simulation with ${checker}.`)
        : info(CODE.searchMode, `Running breadth-first search Model-Checking with ${checker}.`),
      ...(this.#style.isTool ? parserMessages(this.#modules) : []),
      info(CODE.starting, `Starting... (${timestamp()})`),
      info(CODE.computingInitial, "Computing initial states..."),
    ];
  }

  #initialStates(levels: readonly number[]): TlcMessage[] {
    if (this.#hasInitialStates || levels.length === 0) return [];
    this.#hasInitialStates = true;
    return [initialStatesMessage(levels[0])];
  }

  #text(messages: readonly TlcMessage[]): string {
    return messages.map((message) => messageText(message, this.#style.isTool)).join("");
  }
}

/**
 * Returns the output of TLC's parser, SANY. Editors read it for the paths of modules, and for the places of syntax errors.
 * `modules` are absolute paths. `refusal` is the error that has ended the run, if any.
 */
function parserMessages(modules: readonly string[], refusal?: ErrorData): TlcMessage[] {
  const lines = [
    ...modules.map((file) => `Parsing file ${file}`),
    ...(refusal ? parserErrorLines(refusal) : []),
  ];
  return [
    info(CODE.parserStart, "Starting SANY..."),
    info(null, ...lines),
    info(CODE.parserEnd, "SANY finished."),
  ];
}

function parserErrorLines({ code, place, message, isOfConfig }: ErrorData): string[] {
  if (code !== EXIT.spec || isOfConfig || !place?.file.endsWith(".tla")) return [];
  return [`Semantic processing of module ${moduleOf(place)}`, "*** Errors: 1", rangeText(place), message];
}
