/**
 * Parses a bundle once and applies every rule to it. Runs in the bundling thread; workers only get the result.
 *
 * Start here to read `src/sanitizer`, which finds mistakes in a spec: by lint, by hooks in the linted code, and by repeating
 * evaluations (audit/audit.ts). This folder may not know which search runs.
 */

import type { BundlePosition, SourceFacts } from "../../spec/source-facts.ts";
import { selfContained } from "../reuse/self-contained.ts";
import { absent } from "./absent.ts";
import { callbacks } from "./callbacks.ts";
import { comparedNew } from "./compared-new.ts";
import { discarded } from "./discarded.ts";
import { afterEdits, type Edited, type Position } from "./edits.ts";
import { faultAmounts } from "./fault-amounts.ts";
import { REGISTER_FACTS, registering } from "./findings.ts";
import { RUNTIME } from "./hooks.ts";
import { idTexts } from "./id-texts.ts";
import { identity } from "./identity.ts";
import { members } from "./members.ts";
import { names } from "./names.ts";
import { onlyReadVariables } from "./only-read.ts";
import { operands } from "./operands.ts";
import { ParsedModule, type SourceFile } from "./parsed-module.ts";
import { places } from "./places.ts";
import { printedClocks } from "./printed-clocks.ts";
import { applyRules, type Rule } from "./rule.ts";
import { sideEffects } from "./side-effects.ts";
import { slips } from "./slips.ts";
import { spreads } from "./spreads.ts";
import { watchChanges } from "./watch-changes.ts";

/** If two rules wrap the same node, the earlier rule's wrapper is the outer one. */
const RULES: readonly Rule[] = [
  discarded,
  absent,
  operands,
  identity,
  spreads,
  printedClocks,
  callbacks,
  comparedNew,
  names,
  sideEffects,
  watchChanges,
  members,
  idTexts,
  faultAmounts,
  onlyReadVariables,
  slips,
  places,
  selfContained,
];

export interface Linted extends Edited {
  readonly facts: SourceFacts;
  /** Paths of the spec's files that import by a computed name, or read data through a global such as `process` or `fetch`. */
  readonly computedImports: readonly string[];
  /** Paths of the files that use their own place, such as `__dirname`. Files of packages are included. */
  readonly placed: readonly string[];
}

export type LintResult = Linted | { readonly mistake: string; readonly position: Position };

export interface LintOptions {
  /** Additional rules, which are applied before the standard ones. */
  readonly rules?: readonly Rule[];
  /** The URL of sanitizer/runtime/index.ts. */
  readonly runtimeUrl?: string;
  /** Names that the types of the spec declare as optional. */
  readonly optionalNames?: readonly string[];
  readonly optionalParameters?: readonly string[];
}

/** Lints a module as esbuild prints it. Returns the edited module, or the first mistake. */
export function lint(
  text: string,
  files: readonly SourceFile[],
  { rules = [], optionalNames = [], optionalParameters = [], runtimeUrl }: LintOptions = {},
): LintResult {
  let module: ParsedModule;
  try {
    module = new ParsedModule(text, files);
  } catch (error) {
    if (!(error instanceof SyntaxError && "loc" in error)) throw error;
    const { line, column } = error.loc as Position;
    return {
      mistake: error.message.replace(` (${line}:${column})`, ""),
      position: { line, column: column + 1 },
    };
  }
  applyRules(module, [...rules, ...RULES]);
  const [first] = module.mistakes.toSorted((a, b) => a.at - b.at);
  if (first !== undefined) return { mistake: first.message, position: module.edits.positionOf(first.at) };
  const { edits, found, program } = module;
  for (const name of optionalNames) found.optionalNames.add(name);
  for (const name of optionalParameters) found.optionalParameters.add(name);
  edits.insertBefore({ start: program.body[0]?.start ?? text.length, end: text.length + 1 }, REGISTER_FACTS);
  if (runtimeUrl !== undefined) edits.append(`import * as ${RUNTIME} from ${JSON.stringify(runtimeUrl)};`);
  const { text: edited, shifts } = edits.apply();
  const pointOf = (offset: number): BundlePosition => {
    const { line, column } = afterEdits(shifts, edits.positionOf(offset));
    return [line, column];
  };
  const starts = module.files.map(
    ({ start, file }) => [pointOf(start)[0], file.path === null ? null : file.isOwn] as const,
  );
  const facts = found.asFacts(pointOf, starts);
  return {
    text: `${edited}\n${registering(facts)}\n`,
    shifts,
    facts,
    computedImports: [...found.computedImports],
    placed: [...found.placed],
  };
}
