/**
 * The live source: one path through a model that `dscheck explore` serves. The path is stored in the page's URL, so the
 * browser's back and forward buttons undo and redo steps, and several tabs can show different paths.
 */

import { type Signal, signal } from "@preact/signals";
import type { TraceStep } from "../../engine/step/trace.ts";
import type { Snapshot } from "../../report/formats/page-data.ts";
import { useNotation } from "../../report/notation.ts";
import {
  type CarriedAnswer,
  type ChoiceSequence,
  type ErrorAnswer,
  linkText,
  type ModelAnswer,
  type Permalink,
  parseLink,
  pathText,
  RELOADED,
  type ScenarioAnswer,
  type StateAnswer,
  type StatusAnswer,
} from "../explore/api.ts";
import { choiceOf, type ListedStep } from "./choices.ts";

/** An error to show to the user, usually from the server. */
export class AskError extends Error {}

/** The spec was reloaded since the page got its path. */
class ReloadedError extends AskError {}

/** Sends a request. Rejects with an AskError if the server refuses it, and with another error if it is down. */
async function ask<Answer>(what: string, init: RequestInit = {}): Promise<Answer> {
  const response = await fetch(`api/${what}`, init);
  const answer: unknown = await response.json();
  if (response.ok) return answer as Answer;
  const { error } = answer as ErrorAnswer;
  throw response.status === RELOADED ? new ReloadedError(error) : new AskError(error);
}

const POST = { method: "POST" };

/** `loading` says to which load of the spec the path belongs. */
function askState(
  path: ChoiceSequence,
  from: number,
  failure: string | null,
  loading: number,
): Promise<StateAnswer> {
  const query = new URLSearchParams({
    path: pathText(path),
    from: String(from),
    loading: String(loading),
    ...(failure && { failure }),
  });
  return ask(`state?${query}`);
}

const DEADLOCK = "deadlock";
const RELOADED_ELSEWHERE = "The spec was reloaded in another tab";

/** The data of the explore bar and the live panel. */
export interface ExplorerState extends StateAnswer {
  /** The offers that match `filter`. */
  readonly choices: readonly ListedStep[];
  readonly filter: string;
  /** Whether there is a step to undo, or another initial state to pick. */
  readonly canGoBack: boolean;
  /** The properties that `jump` accepts. */
  readonly jumps: readonly string[];
  readonly status: StatusAnswer;
  readonly isThere: boolean;
  readonly isBusy: boolean;
  readonly lastError: string | null;
  readonly notice: string | null;
}

/** The digest that a link expects, and the property whose failure the page should describe. */
interface Wanted {
  readonly digest?: string | null;
  readonly failure?: string | null;
}

/** Opens the path in the page's URL. Rejects if the server does not respond. */
export async function openLiveSource(): Promise<LiveSource> {
  const model = await ask<ModelAnswer>("model");
  const link = parseLink(fragment());
  const answer = await askState(link?.path ?? [], 0, failureInHistory(), model.status.loading);
  const notice = link === null ? fragmentMistake() : noticeOf(link, answer);
  setFragment(answer, "replace");
  return new LiveSource(model, answer, notice);
}

/** The source's commands never throw, but set `lastError`. */
export class LiveSource {
  readonly snapshot: Signal<Snapshot>;
  readonly state: Signal<ExplorerState>;
  #run: ModelAnswer["run"];
  #status: StatusAnswer;
  #here: StateAnswer;
  #steps: readonly TraceStep[];
  /** The path as it was before the user went back. It is used to mark a choice as "taken before". */
  #farthest: ChoiceSequence;
  /** One line about the path. */
  #notice: string | null;
  /** Whether a request is pending. Commands are ignored meanwhile, unless they are queued. */
  #isBusy = false;
  /** The commands that wait for the pending request, because they apply to its state. */
  #queued: (() => void)[] = [];
  /** Whether the server responds. */
  #isThere = true;
  #lastError: string | null = null;
  /** The text that the listed steps must contain. It applies to one state only. */
  #filter = "";

  constructor({ run, status }: ModelAnswer, here: StateAnswer, notice: string | null) {
    this.#run = run;
    this.#status = status;
    this.#here = here;
    this.#steps = withRelevance(here.steps, here.relevant);
    this.#farthest = here.path;
    this.#notice = notice;
    this.snapshot = signal(this.#snapshotNow());
    this.state = signal(this.#stateNow());
  }

  pick(index: number): void {
    this.goTo([...this.#here.path, index]);
  }

  /** Takes the step at this position of the list. If a step is pending, uses the list of the state after it. */
  pickListed(at: number): void {
    this.#enqueue(() => {
      const choice = this.state.value.choices.at(at);
      if (choice !== undefined) this.pick(choice.index);
    });
  }

  setFilter(text: string): void {
    this.#filter = text;
    this.state.value = this.#stateNow();
  }

  /** Undoes the last step, or the choice of an initial state. */
  back(): void {
    this.#enqueue(() => {
      if (this.state.value.canGoBack) this.backTo(this.#steps.length - 2);
    });
  }

  /** Truncates the path after `step`. -1 also removes the initial state. */
  backTo(step: number): void {
    this.goTo(this.#here.path.slice(0, step + 1));
  }

  /** Replaces the path with a shortest trace that violates `property`, which must be in `jumps`. */
  jump(property: string): void {
    void this.#perform(() => this.#showViolation(property));
  }

  /** Returns null if the server has given no scenario. `lastError` then says why. */
  async scenario(): Promise<ScenarioAnswer | null> {
    try {
      const { path, loading } = this.#here;
      const answer = await ask<ScenarioAnswer>(`scenario?path=${pathText(path)}&loading=${loading}`);
      this.#notice = `Move ${answer.name} to ${answer.directory}, because it has a relative path to the spec.`;
      return answer;
    } catch (error) {
      const why = error instanceof AskError ? error.message : "dscheck explore is not responding";
      this.#lastError = `The scenario was not downloaded: ${why}.`;
      return null;
    } finally {
      this.#notify();
    }
  }

  startSearch(): void {
    void this.#perform(() => this.#askStatus("search", POST));
  }

  /** Works even while `jump` waits for the search. Ignores errors, because the next poll reports them. */
  stopSearch(): void {
    void this.#askStatus("stop", POST).catch(() => {});
  }

  /** Loads the path in the page's URL after the user or the browser has changed the URL. */
  async followAddress(): Promise<void> {
    const link = parseLink(fragment());
    if (link === null) {
      this.#lastError = fragmentMistake();
      this.#notify();
    } else if (!this.isShown(link))
      await this.#perform(() =>
        this.#show(link.path, "replace", { digest: link.digest, failure: failureInHistory() }),
      );
  }

  /** Whether the page shows the path of a link, with any selected step. */
  isShown({ path, digest }: Permalink): boolean {
    return linkText({ path, digest }) === linkText(this.#here);
  }

  /** If several properties fail at the end of the path, the page describes `failure`. */
  goTo(path: ChoiceSequence, failure: string | null = null): void {
    void this.#perform(() => this.#show(path, "push", { failure }));
  }

  reload(): void {
    void this.#perform(async () => {
      await ask("reload", POST);
      await this.#carryOver("The spec was reloaded");
    });
  }

  dismissNotice(): void {
    this.#notice = null;
    this.#notify();
  }

  /** Fetches the server's status. The page calls this periodically. */
  async poll(): Promise<void> {
    try {
      const latest = await ask<StatusAnswer>("status");
      const isReloaded = latest.loading > this.#here.loading;
      if (isReloaded && !this.#isBusy) await this.#perform(() => this.#carryOver(RELOADED_ELSEWHERE));
      else if (!this.#isThere || JSON.stringify(latest) !== JSON.stringify(this.#status)) {
        this.#isThere = true;
        this.#status = latest;
        this.#notify();
      }
    } catch (error) {
      if (error instanceof AskError) throw error;
      if (!this.#isThere) return;
      this.#isThere = false;
      this.#notify();
    }
  }

  #enqueue(command: () => void): void {
    if (this.#isBusy) this.#queued.push(command);
    else command();
  }

  /** Runs a command, unless another command is running. Reports errors in `lastError`. */
  async #perform(command: () => Promise<void>): Promise<void> {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#lastError = null;
    this.#notify();
    try {
      await command().catch((error: unknown) => {
        if (!(error instanceof ReloadedError)) throw error;
        return this.#carryOver(RELOADED_ELSEWHERE);
      });
      this.#isThere = true;
    } catch (error) {
      if (error instanceof AskError) this.#lastError = error.message;
      else this.#isThere = false;
    }
    this.#isBusy = false;
    this.#notify();
    const queued = this.#queued.splice(0);
    if (this.#lastError !== null || !this.#isThere) return;
    for (const one of queued) this.#enqueue(one);
    // The user may have moved through the browser's history while the command ran.
    await this.followAddress();
  }

  /** Shows the same steps in the spec as it is loaded now. The queued commands were meant for the old lists of steps. */
  async #carryOver(news: string): Promise<void> {
    const body = this.#here.taken.join("\n");
    const { run, status, path, told } = await ask<CarriedAnswer>("carry", { ...POST, body });
    const answer = await askState(path, 0, failureInHistory(), status.loading);
    this.#run = run;
    this.#status = status;
    this.#farthest = path;
    this.#queued = [];
    this.#moveTo(answer, "replace");
    this.#notice = `${news}${told === null ? "" : `; ${told}`}.`;
  }

  async #show(
    path: ChoiceSequence,
    how: "push" | "replace",
    { digest = null, failure = null }: Wanted = {},
  ): Promise<void> {
    const from = commonLength(path, this.#here.path);
    const answer = await askState(path, from, failure, this.#here.loading);
    this.#moveTo(answer, how);
    this.#notice = noticeOf({ path, digest }, answer);
  }

  #moveTo(answer: StateAnswer, how: "push" | "replace"): void {
    this.#here = answer;
    this.#filter = "";
    this.#steps = withRelevance([...this.#steps.slice(0, answer.from), ...answer.steps], answer.relevant);
    if (commonLength(answer.path, this.#farthest) < answer.path.length) this.#farthest = answer.path;
    setFragment(answer, how);
  }

  async #showViolation(property: string): Promise<void> {
    const { search: earlier } = this.#status;
    const isDecided =
      earlier.state === "done" && (earlier.sawAll || earlier.found.some((one) => one.property === property));
    if (!isDecided) {
      await this.#askStatus("search", POST);
      while (this.#status.search.state === "running") {
        await new Promise((done) => setTimeout(done, 200));
        await this.#askStatus("status");
      }
    }
    const { search } = this.#status;
    if (search.state === "failed") throw new AskError(`the search failed: ${search.message}`);
    if (search.state !== "done") throw new AskError("the search was cancelled from another browser tab");
    const found = search.found.find((one) => one.property === property);
    if (found === undefined)
      throw new AskError(
        `${property === DEADLOCK ? "no deadlock" : `no violation of ${property}`} was found${search.sawAll ? "" : " before the search ended"}`,
      );
    await this.#show(found.path, "push", { failure: property });
    // Keys that were pressed during the search were not meant for this state.
    this.#queued = [];
  }

  async #askStatus(what: string, init?: RequestInit): Promise<void> {
    this.#status = await ask(what, init);
    this.#notify();
  }

  #notify(): void {
    this.snapshot.value = this.#snapshotNow();
    this.state.value = this.#stateNow();
  }

  #stateNow(): ExplorerState {
    const { path, offers } = this.#here;
    const { search } = this.#status;
    // If the user has gone back to this state, this is the choice that they took from it before.
    const taken =
      commonLength(path, this.#farthest) === path.length ? this.#farthest[path.length] : undefined;
    const wanted = this.#filter.trim().toLowerCase();
    const choices = offers
      .map((offer, index) => ({ ...choiceOf(offer, index === taken, this.#run.networks), index }))
      .filter(({ action, detail }) => `${action} ${detail}`.toLowerCase().includes(wanted));
    const declared = this.#run.declared.properties.filter(({ kind }) => kind !== "reachable");
    const found = search.state === "done" ? search.found.map(({ property }) => property) : [];
    return {
      ...this.#here,
      choices,
      filter: this.#filter,
      canGoBack: path.length > (this.#here.initialCount === 1 ? 1 : 0),
      jumps: [...new Set([...found, ...declared.map(({ name }) => name), DEADLOCK])],
      status: this.#status,
      isThere: this.#isThere,
      isBusy: this.#isBusy,
      lastError: this.#lastError,
      notice: this.#notice,
    };
  }

  #snapshotNow(): Snapshot {
    useNotation(this.#run.declared);
    const { search } = this.#status;
    const first = this.#here.failures.at(0);
    const failure = first === undefined ? null : { ...first, message: first.explanation ?? first.message };
    return {
      subject: {
        ...this.#run,
        command: `${this.#run.command} --at ${linkText(this.#here)}`,
        verdict: null,
        facts:
          search.state === "done"
            ? search.lines.map(({ label, text }) => ({ label: label.toLowerCase(), value: text.join("; ") }))
            : [],
      },
      traces: [{ title: this.#here.title, steps: this.#steps, failure }],
      pathLink: linkText(this.#here),
    };
  }
}

/** Returns the part of the page's URL after the #. */
function fragment(): string {
  return location.hash.replace(/^#/, "");
}

function fragmentMistake(): string {
  return `the URL's part after # is not a list of steps: ${JSON.stringify(fragment())}`;
}

/** Writes a link to the URL, either as a new history entry or in place of the current entry. */
function setFragment(answer: StateAnswer, how: "push" | "replace"): void {
  const address = `#${linkText(answer)}`;
  const failure = answer.failures.at(0)?.property ?? null;
  if (how === "replace" || location.hash === address) history.replaceState(failure, "", address);
  else history.pushState(failure, "", address);
}

/** Returns the property whose failure the current history entry has shown, so that a reload shows the same one. */
function failureInHistory(): string | null {
  return typeof history.state === "string" ? history.state : null;
}

function withRelevance(steps: readonly TraceStep[], relevant: readonly number[]): TraceStep[] {
  return steps.map((step) => {
    const isRelevant = relevant.includes(step.step);
    return step.relevant === isRelevant ? step : { ...step, relevant: isRelevant };
  });
}

function noticeOf(link: Permalink, answer: StateAnswer): string | null {
  if (answer.cutShort !== null) return `This link does not match the spec: ${answer.cutShort}.`;
  if (link.digest !== null && link.digest !== answer.digest)
    return "This link was created with a different version of the spec or different parameters, so the state shown here differs from the state that was shared.";
  return null;
}

function commonLength(a: ChoiceSequence, b: ChoiceSequence): number {
  let length = 0;
  while (length < Math.min(a.length, b.length) && a[length] === b[length]) length++;
  return length;
}
