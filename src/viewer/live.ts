/**
 * The live source: one path through a model that `dscheck explore` serves. The path is stored in the page's URL, so the
 * browser's back and forward buttons undo and redo steps, and several tabs can show different paths. All access to the
 * network and the URL goes through a LiveWorld.
 */

import {
  type FoundTrace,
  type Link,
  linkText,
  type ModelAnswer,
  type Offer,
  type Path,
  parseLink,
  pathText,
  type ReloadAnswer,
  type StateAnswer,
  type StatusAnswer,
} from "../explore/api.ts";
import type { Change } from "../report/changes.ts";
import { useNotation } from "../report/notation.ts";
import type { TraceStep } from "../walk/trace.ts";
import type { Choice, LiveCommands, LiveSnapshot, Snapshot, TraceSource } from "./source.ts";
import { changeText, messageText } from "./words.ts";

export interface LiveWorld {
  /** Sends a request. Rejects with an AskError if the server refuses it, and with another error if it is down. */
  readonly get: (what: string) => Promise<unknown>;
  readonly post: (what: string, body: string) => Promise<unknown>;
  /** Returns the part of the page's URL after the #. */
  readonly fragment: () => string;
  /** Sets the fragment, either as a new history entry or in place of the current entry. */
  readonly setFragment: (fragment: string, how: "push" | "replace") => void;
  /** Returns the page's URL without the fragment. */
  readonly address: () => string;
}

/** An error to show to the user, usually from the server. */
export class AskError extends Error {}

/** The data that the explore bar shows. */
export interface ExploreSnapshot {
  readonly status: StatusAnswer;
  /** Whether the server responds. */
  readonly isThere: boolean;
  /** A one-line notice about the path, or null. */
  readonly notice: string | null;
  readonly reached: readonly string[];
  readonly outside: readonly string[];
  readonly isCut: boolean;
}

const DEADLOCK = "deadlock";

export class LiveSource implements TraceSource {
  readonly #world: LiveWorld;
  readonly #listeners = new Set<() => void>();
  #model: ModelAnswer;
  #answer: StateAnswer;
  #steps: readonly TraceStep[];
  /** The path as it was before the user went back. It is used to mark a choice as "taken before". */
  #farthest: Path;
  #isBusy = false;
  #isThere = true;
  #error: string | null = null;
  #notice: string | null = null;
  #snapshot: Snapshot;

  /** Opens the path in the page's URL. Rejects if the server does not respond. */
  static async open(world: LiveWorld): Promise<LiveSource> {
    const model = (await world.get("api/model")) as ModelAnswer;
    const link = parseLink(world.fragment());
    const answer = (await world.get(`api/state?path=${pathText(link?.path ?? [])}`)) as StateAnswer;
    const source = new LiveSource(world, model, answer);
    if (link === null && world.fragment() !== "")
      source.#notice = `the URL's part after # is not a list of steps: ${JSON.stringify(world.fragment())}`;
    else if (link !== null) source.#notice = noticeOf(link, answer);
    world.setFragment(source.#fragment(), "replace");
    source.#notify();
    return source;
  }

  private constructor(world: LiveWorld, model: ModelAnswer, answer: StateAnswer) {
    this.#world = world;
    this.#model = model;
    this.#answer = answer;
    this.#steps = withRelevance(answer.steps, answer.relevant);
    this.#farthest = answer.path;
    this.#snapshot = this.#made();
  }

  current(): Snapshot {
    return this.#snapshot;
  }

  explore(): ExploreSnapshot {
    const { reached, outside, isCut } = this.#answer;
    const { status } = this.#model;
    return { status, isThere: this.#isThere, notice: this.#notice, reached, outside, isCut };
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  readonly reports = null;
  readonly commands: LiveCommands = {
    pick: (index) => void this.#go({ path: [...this.#answer.path, index], digest: null }, "push"),
    backTo: (step) => void this.#go({ path: this.#answer.path.slice(0, step + 1), digest: null }, "push"),
    jump: (property) => void this.#do(() => this.#jump(property)),
    link: () => `${this.#world.address()}#${this.#fragment()}`,
    scenario: async () =>
      (await this.#world.get(`api/scenario?path=${pathText(this.#answer.path)}`)) as {
        name: string;
        text: string;
      },
  };

  /** Loads the path in the page's URL after the user or the browser has changed the URL. */
  followAddress(): void {
    const fragment = this.#world.fragment();
    if (fragment === this.#fragment()) return;
    const link = parseLink(fragment);
    if (link !== null) void this.#go(link, "replace");
    else this.#reportError(`the URL's part after # is not a list of steps: ${JSON.stringify(fragment)}`);
  }

  openTrace({ path }: FoundTrace): void {
    void this.#go({ path, digest: null }, "push");
  }

  startSearch(): void {
    void this.#do(async () => this.#setStatus((await this.#world.post("api/search", "")) as StatusAnswer));
  }

  /** Stops the search, even while `jump` is waiting for it. Ignores errors, because the next poll reports them. */
  stopSearch(): void {
    this.#world.post("api/stop", "").then(
      (status) => {
        this.#setStatus(status as StatusAnswer);
        this.#notify();
      },
      () => {},
    );
  }

  reload(): void {
    void this.#do(async () => {
      const { path, told } = (await this.#world.post(
        "api/reload",
        pathText(this.#answer.path),
      )) as ReloadAnswer;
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
      const status = (await this.#world.get("api/status")) as StatusAnswer;
      const isOther = status.loading !== this.#answer.loading;
      // Another tab has reloaded the spec.
      if (isOther && !this.#isBusy)
        await this.#do(() => this.#show(this.#answer.path, "replace", this.#answer.digest));
      else if (!this.#isThere || JSON.stringify(status) !== JSON.stringify(this.#model.status)) {
        this.#isThere = true;
        this.#setStatus(status);
        this.#notify();
      }
    } catch (error) {
      if (error instanceof AskError) throw error;
      if (!this.#isThere) return;
      this.#isThere = false;
      this.#notify();
    }
  }

  #go({ path, digest }: Link, how: "push" | "replace"): Promise<void> {
    return this.#do(() => this.#show(path, how, digest));
  }

  /** Runs a command, unless another command is running. Reports errors in the snapshot. */
  async #do(command: () => Promise<void>): Promise<void> {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#error = null;
    this.#notify();
    try {
      await command();
      this.#isThere = true;
    } catch (error) {
      if (error instanceof AskError) this.#error = error.message;
      else this.#isThere = false;
    }
    this.#isBusy = false;
    this.#notify();
    // The user may have moved through the browser's history while the command ran.
    if (this.#error === null && this.#isThere) this.followAddress();
  }

  async #show(path: Path, how: "push" | "replace", digest: string | null = null): Promise<void> {
    const known = this.#answer;
    let from = commonLength(path, known.path);
    const ask = async (): Promise<StateAnswer> =>
      (await this.#world.get(`api/state?path=${pathText(path)}&from=${from}`)) as StateAnswer;
    let answer = await ask();
    if (answer.loading !== known.loading) {
      this.#model = (await this.#world.get("api/model")) as ModelAnswer;
      from = 0;
      answer = await ask();
    }
    this.#answer = answer;
    this.#steps = withRelevance([...this.#steps.slice(0, answer.from), ...answer.steps], answer.relevant);
    if (commonLength(answer.path, this.#farthest) < answer.path.length || answer.loading !== known.loading)
      this.#farthest = answer.path;
    this.#notice = noticeOf({ path, digest }, answer);
    this.#world.setFragment(this.#fragment(), how);
  }

  async #jump(property: string): Promise<void> {
    if (this.#model.status.search.state !== "done") {
      this.#setStatus((await this.#world.post("api/search", "")) as StatusAnswer);
      while (this.#model.status.search.state === "running") {
        this.#notify();
        await new Promise((done) => setTimeout(done, 200));
        this.#setStatus((await this.#world.get("api/status")) as StatusAnswer);
      }
    }
    const { search } = this.#model.status;
    if (search.state === "failed") throw new AskError(`the search failed: ${search.message}`);
    if (search.state !== "done") throw new AskError("the search was cancelled from another browser tab");
    const found = search.found.find((one) => one.property === property);
    if (found === undefined)
      throw new AskError(
        `${property === DEADLOCK ? "no deadlock" : `no violation of ${property}`} was found`,
      );
    await this.#show(found.path, "push");
  }

  #setStatus(status: StatusAnswer): void {
    this.#model = { ...this.#model, status };
  }

  #reportError(error: string): void {
    this.#error = error;
    this.#notify();
  }

  #notify(): void {
    this.#snapshot = this.#made();
    for (const listener of this.#listeners) listener();
  }

  #fragment(): string {
    return linkText(this.#answer);
  }

  /** If the user has gone back to this state, returns the choice that they took from it before. Otherwise null. */
  #next(): number | null {
    const { path } = this.#answer;
    return commonLength(path, this.#farthest) === path.length ? (this.#farthest[path.length] ?? null) : null;
  }

  #made(): Snapshot {
    const { run, status } = this.#model;
    useNotation(run.declared.notation);
    const { title, failures } = this.#answer;
    const { search } = status;
    return {
      subject: {
        ...run,
        command: `${run.command} --at ${this.#fragment()}`,
        verdict: null,
        facts: search.state === "done" ? [{ label: "search", value: search.summary }] : [],
        bounds: [],
      },
      traces: [{ title, steps: this.#steps, failure: failures[0] ?? null }],
      live: this.#live(),
    };
  }

  #live(): LiveSnapshot {
    const { offers, failures, end } = this.#answer;
    const { run, status } = this.#model;
    const next = this.#next();
    const { search } = status;
    const declared = run.declared.properties.filter(({ kind }) => kind !== "reachable");
    return {
      choices: offers.map((offer, at) => choiceOf(offer, at === next, run.networks)),
      violated: failures.map(({ kind, property, instance }) => ({ kind, property, instance })),
      end,
      jumps:
        search.state === "done"
          ? [...new Set(search.found.map(({ property }) => property))]
          : [...declared.map(({ name }) => name), DEADLOCK],
      busy: this.#isBusy,
      error: this.#error,
    };
  }
}

function withRelevance(steps: readonly TraceStep[], relevant: readonly number[]): TraceStep[] {
  return steps.map((step) => {
    const isRelevant = relevant.includes(step.step);
    return step.relevant === isRelevant ? step : { ...step, relevant: isRelevant };
  });
}

function noticeOf(link: Link, answer: StateAnswer): string | null {
  if (answer.cutShort !== null) return `This link does not match the spec: ${answer.cutShort}.`;
  if (link.digest !== null && link.digest !== answer.digest)
    return "This link was created with a different version of the spec or different parameters, so the state shown here differs from the state that was shared.";
  return null;
}

function commonLength(a: Path, b: Path): number {
  let length = 0;
  while (length < Math.min(a.length, b.length) && a[length] === b[length]) length++;
  return length;
}

function choiceOf(offer: Offer, wasTaken: boolean, networks: readonly string[]): Choice {
  const { action, actionName, fault, violates, repeats } = offer;
  const notes = [
    ...(wasTaken ? ["taken before"] : []),
    ...(repeats === null ? [] : [`back to the state of step ${repeats}`]),
  ];
  return { action, actionName, fault, violates, notes, detail: detailOf(offer, networks) };
}

/** Describes a possible step by its arguments and effects: `{term: 2}; sends n1→n2 Vote {…}; role → leader`. */
function detailOf(
  { detail, received, sent, discarded, lost, doubled, changes }: Offer,
  networks: readonly string[],
): string {
  const message = (one: Offer["sent"][number]): string => messageText(one, networks);
  // Omit `detail` for a step that receives a message, because printing that message already identifies the step.
  const phrases = [
    ...(detail === "" || received.length > 0 ? [] : [detail]),
    ...received.map((one) => `receives ${message(one)}`),
    ...(discarded.length === 0 ? [] : [`discards ${discarded.map(message).join(", ")}`]),
    ...lost.map((one) => `loses ${message(one)}`),
    ...doubled.map((one) => `duplicates ${message(one)}`),
    ...(sent.length === 0 ? [] : [`sends ${sent.map(message).join(", ")}`]),
    ...changesByOwner(changes),
  ];
  return phrases.length === 0 ? "changes nothing" : phrases.join("; ");
}

/** Formats changes with one text for each owner: `server[n1]: currentTerm → 1, votedFor → n1`. */
function changesByOwner(changes: readonly Change[]): string[] {
  const byOwner = new Map<string, string[]>();
  for (const change of changes) {
    const [, owner = "", field = change.path] = /^(\w+\[[^\]]*\])\.(.*)$/s.exec(change.path) ?? [];
    byOwner.set(owner, [...(byOwner.get(owner) ?? []), `${field} ${changeText(change)}`]);
  }
  return [...byOwner].map(([owner, texts]) => `${owner === "" ? "" : `${owner}: `}${texts.join(", ")}`);
}
