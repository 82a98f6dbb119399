/**
 * Writes the states of a model in TLC's formats. Runs functions of the spec, so it has a thread of its own. It searches a second
 * time, without the cache, as the first search stores no steps.
 */
import { createHash } from "node:crypto";
import { closeSync, openSync, writeFileSync } from "node:fs";
import { EXIT, UserError } from "../../check/errors.ts";
import { loadSpec } from "../../check/load/load-spec.ts";
import { checkOptions } from "../../check/options.ts";
import { givenParameters } from "../../check/options-for-spec.ts";
import { NameTable } from "../../engine/permutation.ts";
import { allRenamingsOf } from "../../engine/renamings.ts";
import { useNotation } from "../../report/notation.ts";
import { mute } from "../../search/spec-console.ts";
import { appliedView, type View } from "../../spec/dialect.ts";
import { actionName } from "../../walk/step-text.ts";
import { type Parts, Stepper, type Successor } from "../../walk/stepper.ts";
import type { Arguments } from "../arguments.ts";
import { rawOptions } from "../raw-options.ts";
import { stateText } from "./state-text.ts";

export interface StateDump {
  readonly file: string;
  /** The words of `dot,actionlabels,...`; null for a list of states. */
  readonly dot: readonly string[] | null;
}

export async function dumpStates(
  given: Arguments,
  { file, dot }: StateDump,
  { depthMax, isSymmetric }: { readonly depthMax: number | null; readonly isSymmetric: boolean },
): Promise<void> {
  mute(true);
  const options = checkOptions(rawOptions(given), "command");
  const loaded = await loadSpec(given.spec!, options.files);
  const model = loaded.instantiate(loaded.resolve(givenParameters(loaded.spec, options)));
  useNotation(model.dialect!);
  const stepper = new Stepper(model);
  const idOf = identity(stepper, isSymmetric, appliedView(model.dialect, options.search.trustsView));
  try {
    const descriptor = openSync(file, "w");
    for (const line of linesOf(stepper, idOf, dot, depthMax)) writeFileSync(descriptor, `${line}\n`);
    closeSync(descriptor);
  } catch (error) {
    if (!(error instanceof Error && "syscall" in error)) throw error;
    throw new UserError(EXIT.system, `cannot write ${file} (-dump): ${error.message}`);
  }
}

/** Returns a function whose result is equal for the states that the search counts as one. */
function identity(stepper: Stepper, isSymmetric: boolean, view: View | null): (parts: Parts) => string {
  const { model, codec } = stepper;
  const names = new NameTable(model.idSets, isSymmetric);
  const renamings = allRenamingsOf(model, names).slice(1);
  const keyOf = (parts: Parts): string =>
    view === null ? stepper.keyOf(parts) : stepper.look(parts, view.keyOf);
  return (parts) => {
    const keys = renamings.map(({ to, locations }) => {
      const naming = (set: number, at: number): number =>
        names.firstName[set]! < 0 ? at : to[names.firstName[set]! + at]!;
      const renamed = [...parts];
      for (const [at, part] of parts.entries())
        renamed[locations[at]!] = codec.decode(codec.encode(part, naming));
      return keyOf(renamed);
    });
    return createHash("sha256")
      .update([keyOf(parts), ...keys].sort()[0]!)
      .digest("base64");
  };
}

function* linesOf(
  stepper: Stepper,
  idOf: (parts: Parts) => string,
  dot: StateDump["dot"],
  depthMax: number | null,
): Generator<string> {
  const numbers = new Map<string, number>();
  const colours = new Map<string, number>();
  const edges = new Set<string>();
  let level: (readonly [number, Parts])[] = [];
  function* add(parts: Parts, from: number, step: Successor | null): Generator<string> {
    const isInside = stepper.isInside(parts);
    if (!isInside && (step === null || !dot?.includes("constrained"))) return;
    const id = `${isInside}${idOf(parts)}`;
    const isNew = !numbers.has(id);
    if (isNew) numbers.set(id, numbers.size + 1);
    const to = numbers.get(id)!;
    if (dot !== null && step !== null && !edges.has(`${from} ${to}`)) {
      if (dot.includes("strict")) edges.add(`${from} ${to}`);
      const name = actionName(step.instance, step.argument);
      // The scheme has the colours 1 to 12, and TLC begins with 2.
      if (dot.includes("colorize") && !colours.has(name)) colours.set(name, 2 + (colours.size % 11));
      const colour = colours.get(name) ?? "black";
      yield `${from} -> ${to} [label=${quoted(dot.includes("actionlabels") ? step.text : "")},color="${colour}",fontcolor="${colour}"];`;
    }
    if (!isNew) return;
    if (isInside) level.push([to, parts]);
    const text = stateText(stepper.stateOf(parts));
    if (dot === null) yield `State ${to}:\n${text}\n`;
    else if (step === null) yield `${to} [label=${quoted(text)},style = filled]`;
    else
      yield `${to} [label=${quoted(text)},tooltip=${quoted(text)}${isInside ? "" : ",style = filled, fillcolor=lightyellow"}];`;
  }
  if (dot !== null)
    yield `strict digraph DiskGraph {\nnode [shape=box,style=rounded]\n${dot.includes("colorize") ? 'edge [colorscheme="paired12"]\n' : ""}nodesep=0.35;\nsubgraph cluster_graph {\ncolor="white";`;
  for (const parts of stepper.model.dialect!.hasBehaviour ? stepper.initialStates() : [])
    yield* add(parts, 0, null);
  const ranks: string[] = [];
  while (level.length > 0) {
    const expanded = level;
    level = [];
    if (ranks.push(`{rank = same; ${expanded.map(([number]) => number).join(";")};}`) - 1 === depthMax) break;
    for (const [from, parts] of expanded)
      for (const step of stepper.expand(parts).successors) yield* add(step.parts, from, step);
  }
  if (dot === null) return;
  yield* [...ranks, "}"];
  const legend = [...colours].map(
    ([name, colour]) => `${quoted(name)} [label=${quoted(name)},fillcolor=${colour}]\n`,
  );
  if (legend.length > 0)
    yield `subgraph cluster_legend {label="Next State Actions"\nnode [colorscheme="paired12",style=filled]\n${legend.join("")}}`;
  yield "}";
}

function quoted(text: string): string {
  return `"${text.replaceAll(/["\\]/g, "\\$&").replaceAll("\n", "\\n")}"`;
}
