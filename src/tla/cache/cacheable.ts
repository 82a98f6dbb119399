/** Chooses the expressions whose values are cached across states. */
import { factsOf, isFixed, isRecursive, LEVEL } from "../terms/level.ts";
import { childrenOf, type Local, type Term } from "../terms/term.ts";
import { ARGUMENTS_MAX } from "./expression-cache.ts";

/** Whether a term may be slow, and depends only on the current state and on the values of `locals`. */
export function isCacheable(term: Term, locals: readonly Local[] = [...factsOf(term).free]): boolean {
  const { level, hasEnabled, hasEffect } = factsOf(term);
  if (level > LEVEL.state || hasEnabled || hasEffect) return false;
  return locals.length <= ARGUMENTS_MAX && locals.every(({ arity }) => arity === 0) && hasLoop(term);
}

const looping = new WeakMap<Term, boolean>();

function hasLoop(term: Term): boolean {
  return looping.getOrInsertComputed(
    term,
    () => !isFixed(term) && (isLoop(term) || childrenOf(term).some(hasLoop)),
  );
}

function isLoop(term: Term): boolean {
  if (term.kind === "call") return isRecursive(term.definition) || hasLoop(term.definition.body);
  return term.kind === "binder" || term.kind === "lambda";
}
