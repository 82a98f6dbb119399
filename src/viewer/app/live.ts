/**
 * The live source: one path through a model that `dscheck explore` serves. The path is stored in the page's URL, so the
 * browser's back and forward buttons undo and redo steps, and several tabs can show different paths.
 */

import { type Signal, signal } from "@preact/signals";
import type { TraceStep } from "../../engine/step/trace.ts";
import type { StateChange } from "../../report/changes.ts";
import type { Snapshot } from "../../report/formats/page-data.ts";
import { useNotation } from "../../report/notation.ts";
import {
  type ChoiceSequence,
  type ErrorAnswer,
  linkText,
  type ModelAnswer,
  type Permalink,
  parseLink,
  pathText,
  type ReloadAnswer,
  type StateAnswer,
  type StatusAnswer,
  type StepOption,
} from "../explore/api.ts";
import { changeText } from "./diagram/lanes.ts";
import { messageTexts } from "./words.ts";

/** An error to show to the user, usually from the server. */
export class AskError extends Error {}

/** Sends a request. Rejects with an AskError if the server refuses it, and with another error if it is down. */
async function ask<Answer>(what: string, init: RequestInit = {}): Promise<Answer> {
  const response = await fetch(`api/${what}`, init);
  const answer: unknown = await response.json();
  if (!response.ok) throw new AskError((answer as ErrorAnswer).error);
  return answer as Answer;
}

const POST = { method: "POST" };

function askState(path: ChoiceSequence, from: number, failure: string | null): Promise<StateAnswer> {
  const query = new URLSearchParams({
    path: pathText(path),
    from: String(from),
    ...(failure && { failure }),
  });
  return ask(`state?${query}`);
}

const DEADLOCK = "deadlock";

/** An offer as the live panel lists it. */
interface Choice extends StepOption {
  /** The position among all offers, which `pick` takes. */
  readonly index: number;
  /** Short badges. */
  readonly notes: readonly string[];
}

/** The data of the explore bar and the live panel. */
export interface ExplorerState extends StateAnswer {
  /** The offers that match `filter`. */
  readonly choices: readonly Choice[];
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
  const answer = await askState(link?.path ?? [], 0, failureInHistory());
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
  /** Whether a request is pending. Commands are ignored meanwhile. */
  #isBusy = false;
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

  setFilter(text: string): void {
    this.#filter = text;
    this.state.value = this.#stateNow();
  }

  /** Undoes the last step, or the choice of an initial state. */
  back(): void {
    if (this.state.value.canGoBack) this.backTo(this.#steps.length - 2);
  }

  /** Truncates the path after `step`. -1 also removes the initial state. */
  backTo(step: number): void {
    this.goTo(this.#here.path.slice(0, step + 1));
  }

  /** Replaces the path with a shortest trace that violates `property`, which must be in `jumps`. */
  jump(property: string): void {
    void this.#perform(() => this.#showViolation(property));
  }

  link(): string {
    return `${location.href.replace(/#.*$/, "")}#${linkText(this.#here)}`;
  }

  /** Returns null if the server has given no scenario. `lastError` then says why. */
  async scenario(): Promise<{ name: string; text: string } | null> {
    try {
      return await ask(`scenario?path=${pathText(this.#here.path)}`);
    } catch (error) {
      const why = error instanceof AskError ? error.message : "dscheck explore is not responding";
      this.#lastError = `The scenario was not downloaded: ${why}.`;
      this.#notify();
      return null;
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
  followAddress(): void {
    if (fragment() === linkText(this.#here)) return;
    const link = parseLink(fragment());
    if (link === null) {
      this.#lastError = fragmentMistake();
      this.#notify();
    } else
      void this.#perform(() =>
        this.#show(link.path, "replace", { digest: link.digest, failure: failureInHistory() }),
      );
  }

  /** If several properties fail at the end of the path, the page describes `failure`. */
  goTo(path: ChoiceSequence, failure: string | null = null): void {
    void this.#perform(() => this.#show(path, "push", { failure }));
  }

  reload(): void {
    void this.#perform(async () => {
      const { path, told } = await ask<ReloadAnswer>("reload", { ...POST, body: pathText(this.#here.path) });
      await this.#show(path, "replace");
      this.#notice = `The spec was reloaded${told === null ? "" : `; ${told}`}.`;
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
      const isOther = latest.loading !== this.#here.loading;
      // Another tab has reloaded the spec.
      if (isOther && !this.#isBusy)
        await this.#perform(() => this.#show(this.#here.path, "replace", { digest: this.#here.digest }));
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

  /** Runs a command, unless another command is running. Reports errors in `lastError`. */
  async #perform(command: () => Promise<void>): Promise<void> {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#lastError = null;
    this.#notify();
    try {
      await command();
      this.#isThere = true;
    } catch (error) {
      if (error instanceof AskError) this.#lastError = error.message;
      else this.#isThere = false;
    }
    this.#isBusy = false;
    this.#notify();
    // The user may have moved through the browser's history while the command ran.
    if (this.#lastError === null && this.#isThere) this.followAddress();
  }

  async #show(
    path: ChoiceSequence,
    how: "push" | "replace",
    { digest = null, failure = null }: Wanted = {},
  ): Promise<void> {
    const known = this.#here;
    const askFrom = (from: number) => askState(path, from, failure);
    let answer = await askFrom(commonLength(path, known.path));
    if (answer.loading !== known.loading) {
      const model = await ask<ModelAnswer>("model");
      this.#run = model.run;
      this.#status = model.status;
      answer = await askFrom(0);
    }
    this.#here = answer;
    this.#filter = "";
    this.#steps = withRelevance([...this.#steps.slice(0, answer.from), ...answer.steps], answer.relevant);
    if (commonLength(answer.path, this.#farthest) < answer.path.length || answer.loading !== known.loading)
      this.#farthest = answer.path;
    this.#notice = noticeOf({ path, digest }, answer);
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

function choiceOf(offer: StepOption, wasTaken: boolean, networks: readonly string[]): Omit<Choice, "index"> {
  const { repeats } = offer;
  const notes = [
    ...(wasTaken ? ["taken before"] : []),
    ...(repeats === null ? [] : [`back to the state of step ${repeats}`]),
  ];
  return { ...offer, notes, detail: detailOf(offer, networks) };
}

/** Describes a possible step by its arguments and effects: `{term: 2}; sends n1→n2 Vote {…}; role → leader`. */
function detailOf(
  { detail, received, sent, discarded, lost, doubled, changes }: StepOption,
  networks: readonly string[],
): string {
  const told = (verb: string, messages: StepOption["sent"]): string[] =>
    messages.length === 0 ? [] : [`${verb} ${messageTexts(messages, networks).join(", ")}`];
  // Omit `detail` for a step that receives a message, because printing that message already identifies the step.
  const phrases = [
    ...(detail === "" || received.length > 0 ? [] : [detail]),
    ...told("receives", received),
    ...told("discards", discarded),
    ...told("loses", lost),
    ...told("duplicates", doubled),
    ...told("sends", sent),
    ...changesByOwner(changes),
  ];
  return phrases.length === 0 ? "changes nothing" : phrases.join("; ");
}

/** Formats changes with one text for each owner: `server[n1]: currentTerm → 1, votedFor → n1`. */
function changesByOwner(changes: readonly StateChange[]): string[] {
  const byOwner = new Map<string, string[]>();
  for (const change of changes) {
    const [, owner = "", field = change.path] = /^(\w+\[[^\]]*\])\.(.*)$/s.exec(change.path) ?? [];
    byOwner.getOrInsert(owner, []).push(`${field} ${changeText(change)}`);
  }
  return [...byOwner].map(([owner, texts]) => `${owner === "" ? "" : `${owner}: `}${texts.join(", ")}`);
}
