/** Tries the remedies of a search that is too large, while it runs or after it has stopped, and words them as advice. */
import { commandFor, decisive } from "../../options/check-words.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { Progress, SearchResult } from "../../search/result.ts";
import { IGNORE } from "../remedies/ignore.ts";
import { allowsTrials, isWorthTrials, Remedies, searchOf } from "../remedies/remedies.ts";
import { asAdvice } from "../remedies/remedy.ts";
import { type AdvisedCheck, Trials } from "../trials/trials.ts";
import { bugFinderCommand } from "./bug-finder.ts";
import { mayEnd } from "./forecast.ts";
import { isShrinking, LOOK_FOR_BUGS } from "./outlook.ts";
import { type Done, nextTask, type Task, type Topic } from "./schedule.ts";
import { isLarge, isTooLarge } from "./speed.ts";

/** After one of these limits, the trials get most of their time. */
const RETRY = { states: 200_000, seconds: 120 };

const WAITING = "This search may still end. Meanwhile, a simulation can look for bugs in larger models:";

/** The texts for the progress. Each command has its own indented line. */
type Texts = Partial<Record<Topic | "violation", string>>;

export class RemedyAdvice {
  readonly #check: Omit<AdvisedCheck, "run">;
  readonly #ended = new AbortController();
  readonly #interrupt: AbortSignal | undefined;
  readonly #texts: Texts = {};
  /** Null until a worker has loaded the spec, and if the check gets no trials. */
  #remedies: Remedies | null = null;
  #done: Done = { seconds: 0, finderSeconds: null, topics: [] };
  #running: Promise<void> | null = null;
  #usesPaths = false;

  constructor(check: Omit<AdvisedCheck, "run">, signal?: AbortSignal) {
    this.#check = check;
    this.#interrupt = signal;
  }

  watching(hooks: SearchHooks): SearchHooks {
    return {
      ...hooks,
      onLoaded: (loaded) => {
        this.#remedies ??= this.#remediesFor(loaded as RunInfo);
        hooks.onLoaded?.(loaded);
      },
      onProgress: (progress) => {
        this.#usesPaths ||= progress.countsCases === true;
        this.#startTask(progress);
        hooks.onProgress?.({ ...this.#fieldsFor(progress), ...progress });
      },
    };
  }

  /** Returns the advice of a report. After an interrupt, it has only what the trials had already found. */
  async after(run: RunInfo, result: SearchResult): Promise<Advice[]> {
    const remedies = this.#remedies ?? this.#remediesFor(run);
    if (remedies === null || result.isDepthFirst || result.violations.length > 0) return [];
    const isUnfinished = isTooLarge(result) || result.stopped?.by === "interrupt";
    const isNearlyDone = result.reduce?.applied !== true && isShrinking(result);
    if (isUnfinished && !isNearlyDone && (this.#done.finderSeconds !== null || isWorthTrials(result)))
      return adviceAfterStop(remedies, result);
    await this.end();
    const violation = await remedies.violation();
    if (violation !== null) return [violation];
    return !isUnfinished && isLarge(result)
      ? ignoreAdvice({ ...this.#check, run }, result, this.#interrupt)
      : [];
  }

  /** Ends the trials. Call it before the bundle is deleted. */
  async end(): Promise<void> {
    this.#ended.abort();
    await this.#running;
  }

  #remediesFor(run: RunInfo): Remedies | null {
    const check = { ...this.#check, run };
    if (!check.options.printsText || !allowsTrials(check)) return null;
    const signals = [this.#ended.signal, this.#interrupt].filter((signal) => signal !== undefined);
    return new Remedies(new Trials(check, AbortSignal.any(signals)));
  }

  #startTask(progress: Progress): void {
    const { depthMax, memoryBytesMax } = this.#check.options.search;
    if (this.#remedies === null || this.#running !== null || this.#texts.violation !== undefined) return;
    // The trials share the memory limit of the process.
    if (depthMax !== null || 2 * progress.memoryBytes > memoryBytesMax || progress.queued === 0) return;
    const task = nextTask(progress, this.#done, memoryBytesMax);
    if (task === null) return;
    const began = performance.now();
    this.#running = this.#carryOut(task, this.#remedies, progress).then(() => {
      this.#done = { ...this.#done, seconds: this.#done.seconds + (performance.now() - began) / 1000 };
      this.#running = null;
    });
  }

  async #carryOut(task: Task, remedies: Remedies, { countsSets, levels }: Progress): Promise<void> {
    if ("finderSeconds" in task) {
      this.#done = { ...this.#done, ...task };
      await remedies.simulate(task.finderSeconds);
      const violation = await remedies.violation();
      if (violation !== null) this.#texts.violation = textOf([violation]);
      return;
    }
    const { topic } = task;
    const search = { levels: countsSets ? [] : levels, usesPaths: this.#usesPaths };
    const [best] = topic === "waiting" ? [] : await remedies.try(topic, search);
    // A remedy that keeps the bounds makes all other advice needless.
    const topics: Topic[] =
      best !== undefined && topic === "keepingBounds" ? [topic, "lowering", "waiting"] : [topic];
    this.#done = { ...this.#done, topics: [...this.#done.topics, ...topics] };
    if (best === undefined && topic === "keepingBounds") return;
    const commands = [await bugFinderCommand(remedies.trials)];
    const reason = topic === "waiting" ? WAITING : LOOK_FOR_BUGS;
    this.#texts[topic] = textOf([...(best ? [asAdvice(best, remedies.trials)] : []), { reason, commands }]);
  }

  /** A smaller model gives a weaker verdict, so the progress names one only if this search cannot end. */
  #fieldsFor(progress: Progress): Pick<Progress, "advice" | "simulated"> {
    const { violation, keepingBounds, lowering, waiting } = this.#texts;
    if (violation !== undefined) return { simulated: violation };
    const advice =
      keepingBounds ?? (mayEnd(progress, this.#check.options.search.memoryBytesMax) ? waiting : lowering);
    return advice === undefined ? {} : { advice };
  }
}

async function adviceAfterStop(remedies: Remedies, result: SearchResult): Promise<Advice[]> {
  const { violation, suggestions } = await remedies.after(result);
  if (violation !== null) return [violation];
  if (suggestions.length > 0 || result.stopped?.by !== "interrupt")
    return suggestions.map((one) => asAdvice(one, remedies.trials));
  const { run, options } = remedies.trials.check;
  const limit = result.reduce?.applied ? { maxSeconds: RETRY.seconds } : { maxStates: RETRY.states };
  const command = commandFor(run.file, { ...options, given: { ...decisive(options.given), ...limit } }, true);
  const reason = "An interrupt leaves no time to try remedies, such as a smaller model. A limit does:";
  return [{ reason, commands: [command] }];
}

/** `m.ignore` also helps a search that has ended. */
async function ignoreAdvice(
  check: AdvisedCheck,
  result: SearchResult,
  signal?: AbortSignal,
): Promise<Advice[]> {
  const large = { ...searchOf(result), trials: new Trials(check, signal) };
  const suggestion = IGNORE.applies(large) ? await IGNORE.try(large) : null;
  return suggestion === null ? [] : [{ reason: suggestion.reason, commands: [] }];
}

function textOf(advice: readonly Advice[]): string {
  return advice.flatMap(({ reason, commands }) => [reason, ...commands.map((one) => `  ${one}`)]).join("\n");
}
