/** Describes the steps that the user of a live page can take. */

import type { StateChange } from "../../report/changes.ts";
import type { StepOption } from "../explore/api.ts";
import { changeText } from "./diagram/lanes.ts";
import { messageTexts } from "./words.ts";

/** An offer as the live panel lists it. */
export interface ListedStep extends StepOption {
  /** The position among all offers, which `pick` takes. */
  readonly index: number;
  /** Short badges. */
  readonly notes: readonly string[];
}

export function choiceOf(
  offer: StepOption,
  wasTaken: boolean,
  networks: readonly string[],
): Omit<ListedStep, "index"> {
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
