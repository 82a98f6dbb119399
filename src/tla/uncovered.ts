/** Finds the operators that return only some of their possible values. A verdict does not cover the other values. */

import { fileName } from "./parameters.ts";
import { useOf } from "./terms/effects.ts";
import { type Term, type TermOf, termsIn } from "./terms/term.ts";

type Call = TermOf<"call">;

const OF_APALACHE: Readonly<Record<string, string>> = {
  Gen: "returns only {}",
  Guess: "returns only one member of its set",
};

export function drawsIn(terms: readonly Term[]): Call[] {
  if (useOf(terms, ["draw"]) === null) return [];
  return callsIn(terms).filter(
    ({ definition: { body } }) => body.kind === "native" && body.native.effects?.includes("draw"),
  );
}

function callsIn(terms: readonly Term[]): Call[] {
  return termsIn(...terms).filter((term) => term.kind === "call");
}

/** Returns caveats for the verdict: one for all random draws, and one each for Apalache's Gen and Guess. */
export function uncoveredBy(terms: readonly Term[], seed: number | null): string[] {
  const named = (calls: readonly Call[]): string => {
    const [{ definition, place }] = calls as [Call];
    const others = new Set(calls.map((call) => call.place)).size - 1;
    return `${definition.name} at ${fileName(place.file)}:${place.line}${others === 0 ? "" : ` and at ${others} other location${others === 1 ? "" : "s"}`}`;
  };
  const draws = drawsIn(terms);
  const ofApalache = callsIn(terms).filter(
    ({ definition }) =>
      definition.body.kind === "native" || fileName(definition.place.file) === "Apalache.tla",
  );
  return [
    ...(draws.length === 0 ? [] : [`${named(draws)} returns only the values drawn with --seed ${seed}`]),
    ...Object.entries(OF_APALACHE).flatMap(([name, effect]) => {
      const calls = ofApalache.filter(({ definition }) => definition.name === name);
      return calls.length === 0 ? [] : `${named(calls)} ${effect}, as in TLC`;
    }),
  ];
}
