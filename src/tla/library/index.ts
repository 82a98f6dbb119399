/** The built-in modules, which need no file: the standard modules, the community modules, and the modules of TLAPS. */

import type { SourceLocation } from "../../spec/call-site.ts";
import type { ModuleSyntax } from "../syntax/tree.ts";
import { type Definition, type Local, newLocal, type Term, use } from "../terms/term.ts";
import { Apalache, type MacroOperator, type ModuleWithForms, Variants } from "./apalache.ts";
import { Bags, BagsExt } from "./bags.ts";
import { CSV } from "./files.ts";
import { FiniteSets, FiniteSetsExt, Folds, Functions } from "./folds.ts";
import { Graphs, Relation, UndirectedGraphs } from "./graphs.ts";
import { IOUtils } from "./io-utils.ts";
import { Json } from "./json.ts";
import type { Native } from "./native.ts";
import { Bitwise, Combinatorics, DyadicRationals, Integers, Naturals, Reals } from "./numbers.ts";
import { Randomization } from "./random.ts";
import { Sequences, SequencesExt } from "./sequences.ts";
import { TLC, TLCExt, Toolbox } from "./tlc.ts";

const OUTPUT = "this operator only visualizes traces, so remove it from the checked formulas";
const FOR_PROOFS = "use this operator only in proofs, or override it in the .cfg file";

export const LIBRARY: ReadonlyMap<string, ModuleWithForms> = new Map(
  Object.entries<ModuleWithForms>({
    ...{ Naturals, Integers, Reals, Sequences, FiniteSets, TLC, Bags, TLCExt, Toolbox },
    ...{ Folds, Functions, FiniteSetsExt, SequencesExt, BagsExt, Bitwise, Combinatorics, DyadicRationals },
    ...{ Relation, Graphs, UndirectedGraphs, Apalache, Variants, Json, CSV, IOUtils, Randomization },
    Statistics: { overridden: "*", refused: { "override this operator in the .cfg file": "ChiSquare/000" } },
    SVG: {
      overridden: "SVGElemToString NodeOfRingNetwork NodesOfDirectedMultiGraph PointOnLine",
      refused: {
        [OUTPUT]: `SVGElem/0000 Line/00000 Circle/0000 Rect/00000 Text/0000 Image/000000 Group/00 Svg/00 SVGDoc/000000
          SVGElemToString/0 NodeOfRingNetwork/00000 NodesOfDirectedMultiGraph/000 PointOnLine/000 SVGSerialize/000`,
      },
    },
    VectorClocks: {
      overridden: "CausalOrder",
      extended: ["Sequences", "Functions"],
      refused: { "to validate a log file, run `dscheck conform`": "IsCausalOrder/01 CausalOrder/0111" },
    },
    ShiViz: { extended: ["Toolbox"], refused: { [OUTPUT]: "Host/ Clock/" } },
    GraphViz: { overridden: "*", refused: { [OUTPUT]: "DotDiGraph/011" } },
    // These modules contain theorems and tactics, which only proofs use.
    TLAPS: {},
    NaturalsInduction: {
      extended: ["Integers"],
      refused: { [FOR_PROOFS]: "NatInductiveDefHypothesis/002 NatInductiveDefConclusion/002" },
    },
    WellFoundedInduction: {
      extended: ["NaturalsInduction"],
      refused: { [FOR_PROOFS]: "IsWellFoundedOn/00 IsTransitivelyClosedOn/00 SetLessThan/000 OpToRel/20" },
    },
    FiniteSetTheorems: { extended: ["FiniteSets", "Functions", "Sequences", "WellFoundedInduction"] },
    SequenceTheorems: { extended: ["Sequences", "Functions", "WellFoundedInduction"] },
    FunctionTheorems: { extended: ["Functions", "FiniteSets"] },
    BagsTheorems: { extended: ["Bags", "Integers", "FiniteSets"] },
    FoldsTheorems: { extended: ["Folds", "FiniteSets"] },
    FiniteSetsExtTheorems: { extended: ["FiniteSetsExt"] },
    SequencesExtTheorems: { extended: ["SequencesExt", "WellFoundedInduction"] },
    GraphTheorems: { extended: ["Graphs"] },
  }),
);

type Refused = Omit<Native, "run"> & { readonly remedy: string };

type Operator = Native | Refused | (MacroOperator & { readonly name: string });

function operatorsOf(module: string): Operator[] {
  const { operators = {}, forms = {}, refused = {} } = LIBRARY.get(module) ?? {};
  return [
    ...Object.entries(operators).map(([name, entry]) =>
      typeof entry === "function"
        ? { name, arities: Array<number>(entry.length).fill(0), run: entry }
        : { name, ...entry },
    ),
    ...Object.entries(forms).map(([name, form]) => ({ name, ...form })),
    ...Object.entries(refused).flatMap(([remedy, list]) =>
      [...list.matchAll(/(\S+)\/(\d*)/g)].map(([, name, arities]) => ({
        name: name,
        arities: [...arities].map(Number),
        remedy,
      })),
    ),
  ];
}

function bodyOf(operator: Operator, parameters: readonly Local[], place: SourceLocation): Term {
  // terms/answers.ts looks for the text "this use of ..." to find these operators and translate their supported uses.
  const construct = operator.name.replace(/^(TLCGet|TLCSet|IOEnv)$/, "this use of $1");
  if ("remedy" in operator) return { kind: "unsupported", construct, remedy: operator.remedy, place };
  const args = parameters.map((one) => use(one, place));
  return "termOf" in operator
    ? operator.termOf(args, place)
    : { kind: "native", native: operator, args, place };
}

export function definitionsOf(module: string, place: SourceLocation): Definition[] {
  return operatorsOf(module).map((operator) => {
    const parameters = operator.arities.map((arity) => newLocal("_", "parameter", arity));
    return { name: operator.name, place, parameters, body: bodyOf(operator, parameters, place) };
  });
}

/**
 * A user may have a file for a library module. TLC still computes some of that file's operators in Java. Returns the
 * built-in body for such an operator, or null if the definition in the file applies.
 */
export function overrideOf(
  module: ModuleSyntax,
  name: string,
  parameters: readonly Local[],
  place: SourceLocation,
): Term | null {
  const all = operatorsOf(module.name);
  const operator = all.find((one) => one.name === name);
  if (operator?.arities.join() !== parameters.map(({ arity }) => arity).join()) return null;
  const { overridden = "", hastened = "", isStandard } = LIBRARY.get(module.name)!;
  const shared = all.filter((one) =>
    module.units.some((unit) => unit.kind === "definition" && unit.name === one.name),
  );
  const isOverridden =
    isStandard ||
    overridden === "*" ||
    overridden.split(" ").includes(name) ||
    (hastened.split(" ").includes(name) && 2 * shared.length > all.length);
  return isOverridden ? bodyOf(operator, parameters, place) : null;
}

export function moduleThatDefines(name: string): string | null {
  for (const [module, { operators, forms }] of LIBRARY)
    if (Object.hasOwn({ ...operators, ...forms }, name)) return module;
  return null;
}
