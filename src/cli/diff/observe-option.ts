/**
 * Parses and validates `--observe`, which selects the parts of a behaviour that are compared. An item is one of:
 *
 *   actions                          every step, by its action with arguments
 *   action:NAME,...                  steps of these actions
 *   variable:NAME[.FIELD...],...     new values of a variable, or of a field in it, for each owner
 *   messages[:TYPE,...]              messages sent and received, with their contents
 *   sent[:TYPE,...], received[:TYPE,...]
 *   ends                             how a behaviour ends: in a final state, in a deadlock, or at a bound
 */

import { wrongOption } from "../../base/errors.ts";
import { isComplete } from "../../changes/diff/behaviours.ts";
import type { ExploredVersion } from "../../changes/diff/diff-worker.ts";
import type { ObservedItems } from "../../changes/diff/observation.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";

const ITEMS = ["actions", "action:", "variable:", "messages", "sent", "received", "ends"];

const NOTHING: ObservedItems = { actions: [], variables: [], sent: [], received: [], ends: false, items: [] };

/** Parses the `--observe` items; the default is `actions`. Throws a UserError for a malformed or redundant item. */
export function parseObservation(given: readonly string[]): ObservedItems {
  const items = given.length === 0 ? ["actions"] : given;
  const repeated = items.find((item, at) => items.indexOf(item) !== at);
  if (repeated !== undefined) throw wrongOption(`--observe ${repeated} is given twice`);
  return items.reduce(withItem, { ...NOTHING, items });
}

function withItem(observed: ObservedItems, item: string): ObservedItems {
  const colon = item.indexOf(":");
  const kind = colon < 0 ? item : item.slice(0, colon);
  const names = colon < 0 ? null : item.slice(colon + 1).split(",");
  if (names?.includes("") === true) throw wrongOption(`--observe ${item}: a name is missing`);
  const needsNames = (): readonly string[] => {
    if (names === null) throw wrongOption(`--observe ${item}: expected ${kind}:NAME[,NAME...]`);
    return names;
  };
  const takesNone = (): void => {
    if (names !== null) throw wrongOption(`--observe ${item}: ${kind} takes no names`);
  };
  switch (kind) {
    case "actions":
      takesNone();
      if (observed.actions.length > 0) throw redundant("action:...", "--observe actions");
      return { ...observed, actions: "all" };
    case "action":
      if (observed.actions === "all") throw redundant(item, "--observe actions");
      return { ...observed, actions: [...observed.actions, ...needsNames()] };
    case "variable": {
      const variables = needsNames().map((text) => {
        const [name = "", ...path] = text.split(".");
        if (name === "" || path.includes(""))
          throw wrongOption(`--observe ${item}: expected variable:NAME[.FIELD]`);
        return { name, path };
      });
      return { ...observed, variables: [...observed.variables, ...variables] };
    }
    case "messages":
      return {
        ...observed,
        sent: withTypes(observed.sent, names, item),
        received: withTypes(observed.received, names, item),
      };
    case "sent":
    case "received":
      return { ...observed, [kind]: withTypes(observed[kind], names, item) };
    case "ends":
      takesNone();
      return { ...observed, ends: true };
    default:
      throw wrongOption(
        `--observe: unknown value ${JSON.stringify(kind)}; expected one of ${ITEMS.join(", ")}`,
      );
  }
}

function withTypes(
  observed: "all" | readonly string[],
  types: readonly string[] | null,
  item: string,
): "all" | readonly string[] {
  if (observed === "all" || (types === null && observed.length > 0))
    throw redundant(item, "another --observe option that selects the same messages");
  return types === null ? "all" : [...observed, ...types];
}

function redundant(item: string, because: string): Error {
  return wrongOption(`--observe ${item} overlaps with ${because}; remove one of them`);
}

/** Throws a UserError unless each observed action is in at least one version, and each observed variable is in both. */
export function checkObservation(
  observed: ObservedItems,
  sides: readonly { label: string; run: RunInfo }[],
): void {
  const known = [...new Set(sides.flatMap(({ run }) => run.declared.actions.map(({ name }) => name)))];
  for (const name of observed.actions === "all" ? [] : observed.actions)
    if (!known.includes(name))
      throw wrongOption(
        `--observe action:${name}: neither version has this action${didYouMean(name, known)}`,
      );
  for (const { name } of observed.variables)
    for (const { label, run } of sides) {
      const names = run.declared.variables.map((variable) => variable.name);
      if (!names.includes(name))
        throw wrongOption(
          `--observe variable:${name}: ${label} has no such variable${didYouMean(name, names)}`,
        );
    }
}

/** Throws a UserError unless each observed field occurs in both versions, and each message type in at least one. */
export function checkSeen(explored: readonly ExploredVersion[], labels: readonly [string, string]): void {
  if (explored.some(({ system }) => !isComplete(system))) return;
  const [inOld, inNew] = explored.map(({ unseen }) => unseen) as [readonly string[], readonly string[]];
  for (const [unseen, label] of [[inOld, labels[0]] as const, [inNew, labels[1]] as const])
    for (const item of unseen)
      if (item.startsWith("variable:"))
        throw wrongOption(`--observe ${item}: no reachable state of ${label} has this field`);
      else if (inOld.includes(item) && inNew.includes(item))
        throw wrongOption(`--observe ${item}: neither version sends or receives a message of this type`);
}
