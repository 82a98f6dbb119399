/**
 * The live source: one path through a model that `dscheck explore` serves. The path is stored in the page's URL, so the
 * browser's back and forward buttons undo and redo steps, and several tabs can show different paths.
 */

import { signal } from "@preact/signals";
import {
  type ErrorAnswer,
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
import { addTo } from "../util/maps.ts";
import type { TraceStep } from "../walk/trace.ts";
import { changeText } from "./diagram/lanes.ts";
import type { Snapshot } from "./source.ts";
import { messageText } from "./words.ts";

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

const DEADLOCK = "deadlock";

export type LiveSource = ReturnType<typeof liveSource>;

/** Opens the path in the page's URL. Rejects if the server does not respond. */
export async function openLiveSource(): Promise<LiveSource> {
  const model = await ask<ModelAnswer>("model");
  const link = parseLink(fragment());
  const answer = await ask<StateAnswer>(`state?path=${pathText(link?.path ?? [])}`);
  const notice = link === null ? fragmentMistake() : noticeOf(link, answer);
  setFragment(answer, "replace");
  return liveSource(model, answer, notice);
}

/** `notice` is one line about the path. The source's commands never throw, but set `lastError`. */
function liveSource({ run, status }: ModelAnswer, here: StateAnswer, notice: string | null) {
  let steps = withRelevance(here.steps, here.relevant);
  /** The path as it was before the user went back. It is used to mark a choice as "taken before". */
  let farthest = here.path;
  /** Whether a request is pending. Commands are ignored meanwhile. */
  let isBusy = false;
  /** Whether the server responds. */
  let isThere = true;
  let lastError: string | null = null;
  const snapshot = signal(snapshotNow());
  const state = signal(stateNow());
  return {
    snapshot,
    state,
    goTo,
    pick: (index: number) => goTo([...here.path, index]),
    /** Truncates the path after `step`. -1 also removes the initial state. */
    backTo: (step: number) => goTo(here.path.slice(0, step + 1)),
    /** Replaces the path with a shortest trace that violates `property`, which must be in `jumps`. */
    jump: (property: string) => void perform(() => jump(property)),
    link: () => `${location.href.replace(/#.*$/, "")}#${linkText(here)}`,
    scenario: () => ask<{ name: string; text: string }>(`scenario?path=${pathText(here.path)}`),
    startSearch: () => void perform(() => askStatus("search", POST)),
    /** Works even while `jump` waits for the search. Ignores errors, because the next poll reports them. */
    stopSearch: () => void askStatus("stop", POST).catch(() => {}),
    followAddress,
    reload,
    dismissNotice,
    poll,
  };

  /** Loads the path in the page's URL after the user or the browser has changed the URL. */
  function followAddress(): void {
    if (fragment() === linkText(here)) return;
    const link = parseLink(fragment());
    if (link === null) {
      lastError = fragmentMistake();
      notify();
    } else void perform(() => show(link.path, "replace", link.digest));
  }

  function goTo(path: Path): void {
    void perform(() => show(path, "push"));
  }

  function reload(): void {
    void perform(async () => {
      const { path, told } = await ask<ReloadAnswer>("reload", { ...POST, body: pathText(here.path) });
      await show(path, "replace");
      notice = `The spec was reloaded${told === null ? "" : `; ${told}`}.`;
    });
  }

  function dismissNotice(): void {
    notice = null;
    notify();
  }

  /** Fetches the server's status. The page calls this periodically. */
  async function poll(): Promise<void> {
    try {
      const latest = await ask<StatusAnswer>("status");
      const isOther = latest.loading !== here.loading;
      // Another tab has reloaded the spec.
      if (isOther && !isBusy) await perform(() => show(here.path, "replace", here.digest));
      else if (!isThere || JSON.stringify(latest) !== JSON.stringify(status)) {
        isThere = true;
        status = latest;
        notify();
      }
    } catch (error) {
      if (error instanceof AskError) throw error;
      if (!isThere) return;
      isThere = false;
      notify();
    }
  }

  /** Runs a command, unless another command is running. Reports errors in `lastError`. */
  async function perform(command: () => Promise<void>): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    lastError = null;
    notify();
    try {
      await command();
      isThere = true;
    } catch (error) {
      if (error instanceof AskError) lastError = error.message;
      else isThere = false;
    }
    isBusy = false;
    notify();
    // The user may have moved through the browser's history while the command ran.
    if (lastError === null && isThere) followAddress();
  }

  async function show(path: Path, how: "push" | "replace", digest: string | null = null): Promise<void> {
    const known = here;
    const askFrom = (from: number) => ask<StateAnswer>(`state?path=${pathText(path)}&from=${from}`);
    let answer = await askFrom(commonLength(path, known.path));
    if (answer.loading !== known.loading) {
      ({ run, status } = await ask<ModelAnswer>("model"));
      answer = await askFrom(0);
    }
    here = answer;
    steps = withRelevance([...steps.slice(0, answer.from), ...answer.steps], answer.relevant);
    if (commonLength(answer.path, farthest) < answer.path.length || answer.loading !== known.loading)
      farthest = answer.path;
    notice = noticeOf({ path, digest }, answer);
    setFragment(answer, how);
  }

  async function jump(property: string): Promise<void> {
    if (status.search.state !== "done") {
      await askStatus("search", POST);
      while (status.search.state === "running") {
        await new Promise((done) => setTimeout(done, 200));
        await askStatus("status");
      }
    }
    const { search } = status;
    if (search.state === "failed") throw new AskError(`the search failed: ${search.message}`);
    if (search.state !== "done") throw new AskError("the search was cancelled from another browser tab");
    const found = search.found.find((one) => one.property === property);
    if (found === undefined)
      throw new AskError(
        `${property === DEADLOCK ? "no deadlock" : `no violation of ${property}`} was found`,
      );
    await show(found.path, "push");
  }

  async function askStatus(what: string, init?: RequestInit): Promise<void> {
    status = await ask(what, init);
    notify();
  }

  function notify(): void {
    snapshot.value = snapshotNow();
    state.value = stateNow();
  }

  /** Returns the data of the explore bar and the live panel. */
  function stateNow() {
    const { path, offers } = here;
    const { search } = status;
    // If the user has gone back to this state, this is the choice that they took from it before.
    const taken = commonLength(path, farthest) === path.length ? farthest[path.length] : undefined;
    const choices = offers.map((offer, at) => choiceOf(offer, at === taken, run.networks));
    const declared = run.declared.properties.filter(({ kind }) => kind !== "reachable");
    const jumps =
      search.state === "done"
        ? [...new Set(search.found.map(({ property }) => property))]
        : [...declared.map(({ name }) => name), DEADLOCK];
    return { ...here, choices, jumps, status, isThere, isBusy, lastError, notice };
  }

  function snapshotNow(): Snapshot {
    useNotation(run.declared.notation);
    const { search } = status;
    return {
      subject: {
        ...run,
        command: `${run.command} --at ${linkText(here)}`,
        verdict: null,
        facts: search.state === "done" ? [{ label: "search", value: search.summary }] : [],
        bounds: [],
      },
      traces: [{ title: here.title, steps, failure: here.failures[0] ?? null }],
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
function setFragment(link: Link, how: "push" | "replace"): void {
  const address = `#${linkText(link)}`;
  if (how === "replace" || location.hash === address) history.replaceState(null, "", address);
  else history.pushState(null, "", address);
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

/** Returns an offer as the live panel lists it. `notes` are short badges. */
function choiceOf(offer: Offer, wasTaken: boolean, networks: readonly string[]) {
  const { repeats } = offer;
  const notes = [
    ...(wasTaken ? ["taken before"] : []),
    ...(repeats === null ? [] : [`back to the state of step ${repeats}`]),
  ];
  return { ...offer, notes, detail: detailOf(offer, networks) };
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
    addTo(byOwner, owner, `${field} ${changeText(change)}`);
  }
  return [...byOwner].map(([owner, texts]) => `${owner === "" ? "" : `${owner}: `}${texts.join(", ")}`);
}
