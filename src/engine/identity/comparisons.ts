/**
 * Defines `a === b` for two records, collections or value objects inside a spec function.
 *
 * The author may mean "equal" or "from the same place in the state", but a state does not store object identity. The
 * answer is false if the contents differ. It is true if both sides come from the same place, or if one is an update of
 * the other. Otherwise it is ambiguous: the function is evaluated with both answers, and is refused unless the results
 * agree. Outside of evaluations, `===` keeps its JavaScript meaning.
 *
 * Each call of the function is an "attempt". The first attempt uses the engine's objects, where equal values may be one
 * object. Its result is final if it compares no equal values. Otherwise the function is called once for each sequence
 * of answers, on copies of the values (copies.ts). So no result depends on which objects a worker happens to share.
 */

import { isImmutable } from "immutable";
import { callSite } from "../../spec/call-site.ts";
import { watchEqualDefaults } from "../../spec/equal-defaults.ts";
import { RuleError } from "../../spec/errors.ts";
import { requirePatches } from "../../spec/patch-hooks.ts";
import { Scoped } from "../../spec/scoped.ts";
import { areOneSubset } from "../../spec/values/unordered.ts";
import { proxyOf } from "../evaluation/record-proxy.ts";
import { unchanged } from "../split/collection-proxy.ts";
import { Copies } from "./copies.ts";
import { haveSameContent, isCompound } from "./same.ts";

/**
 * Limits on the attempts per evaluation, and on the ambiguous comparisons per attempt. Exceeding one is an error.
 * The attempts suffice for all answers to ten independent comparisons.
 */
const ATTEMPTS_MAX = 1024;
const CHOICES_MAX = 200;

/** The answer that an attempt gives to one ambiguous `===`, and an Error that holds the comparison's call stack. */
interface Choice {
  readonly answer: boolean;
  readonly stack: Error;
}

export class IdentityAttempt {
  /** The copies of the state's values that this attempt runs on. Null in the first attempt, which uses no copies. */
  readonly copies: Copies | null;
  /** Set if the first attempt may depend on object identity. Its stack trace shows where. */
  cause: Error | null = null;
  /** `hasCompared`: the attempt compared two equal values. `hasComparedCopies`: they were different objects. */
  hasCompared = false;
  hasComparedCopies = false;
  readonly choices: Choice[];
  #used = 0;
  #answers: Map<object, Map<object, boolean>> | null = null;

  /** `choices`: the answers to the first ambiguous comparisons. All later answers are true. */
  constructor(copies: Copies | null, choices: Choice[]) {
    this.copies = copies;
    this.choices = choices;
  }

  /** False if this attempt skipped a comparison that the previous attempt made, as when the spec caches an answer. */
  get hasUsedAll(): boolean {
    return this.#used === this.choices.length;
  }

  /** Returns the answer for two equal values. The same pair gets the same answer throughout the attempt. */
  choose(a: object, b: object): boolean {
    this.#answers ??= new Map();
    const known = this.#answers.get(a)?.get(b) ?? this.#answers.get(b)?.get(a);
    if (known !== undefined) return known;
    if (this.#used === CHOICES_MAX) throw new RuleError(TOO_MANY);
    this.choices[this.#used] ??= { answer: true, stack: new Error() };
    const { answer } = this.choices[this.#used++];
    this.#answers.set(a, (this.#answers.get(a) ?? new Map<object, boolean>()).set(b, answer));
    return answer;
  }
}

const REMEDY = "use same(a, b) to compare contents, or compare ids or positions";
const AMBIGUOUS = `compares two equal values by object identity (such as ===), and the answer affects the result; states do not preserve object identity, so ${REMEDY}`;
const TOO_MANY = `compares equal values by object identity (such as ===) so often that dscheck cannot test whether these comparisons affect the result; ${REMEDY}`;

const current = new Scoped<IdentityAttempt | null>(null);

/** Returns the attempt that is running in this thread; null outside of evaluations. */
export function currentAttempt(): IdentityAttempt | null {
  return current.value;
}

/** Calls code that is no part of the spec, such as a real library. Its `===` keeps the JavaScript meaning. */
export function outsideEvaluation<T>(call: () => T): T {
  return current.during(null, call);
}

/** Asks for the evaluation to be repeated on copies of the values, since the engine shares equal objects. */
function requireCopies(): void {
  const attempt = current.value;
  if (attempt !== null && attempt.copies === null) attempt.cause ??= new Error();
}

// Immutable's `update` adds no key if its callback returns the very default object. That also compares identities.
watchEqualDefaults(requireCopies);

/** Whether an object is an immutable value without identity. A collection inside `withMutations` is not. */
export function isValue(value: unknown): value is object {
  if (!isCompound(value)) return false;
  if (proxyOf(value) !== undefined || !isImmutable(value)) return true;
  // Exclude prototypes, which pass the same type tests as their instances.
  return (
    (value as { readonly __ownerID?: object }).__ownerID === undefined && !Object.hasOwn(value, "constructor")
  );
}

/** Returns the answer to `a === b`. `isMoot`: whether the caller would behave the same after either answer. */
export function identical(a: unknown, b: unknown, isMoot?: () => boolean): boolean {
  const attempt = current.value;
  if (attempt === null || !isValue(a) || !isValue(b)) return a === b || areOneSubset(a, b);
  if (!haveSameContent(a, b)) return false;
  if (isUpdatedProxy(a, b) || isUpdatedProxy(b, a)) return true;
  // Unchanged proxies of one split collection come from the same place.
  if (unchanged(a) !== null && unchanged(a) === unchanged(b)) return true;
  attempt.hasCompared = true;
  attempt.hasComparedCopies ||= a !== b;
  if (attempt.copies !== null)
    return attempt.copies.areOne(a, b) || isMoot?.() === true || attempt.choose(a, b);
  requireCopies();
  return true;
}

/** Whether `value` was derived from the record proxy `original`. This needs no copies: each slot has its own proxy. */
function isUpdatedProxy(value: object, original: object): boolean {
  for (let proxy = proxyOf(value); proxy !== undefined; proxy = proxyOf(proxy.parent))
    if (proxy.record === original) return true;
  return false;
}

export interface ComparingEvaluation<T> {
  /** Calls the function once, on the given copies if there are any. */
  readonly attempt: (copies: Copies | null) => T;
  readonly agree: (one: T, other: T) => boolean;
  /** Releases a result that is not returned. */
  readonly drop: (result: T) => void;
  /** False if the state cannot be copied, because its variables are split. */
  readonly canCopy: boolean;
  /** Builds the spec error for a function whose result depends on object identity. */
  readonly refusal: (message: string, stack: Error) => Error;
}

const isSingle = new Scoped(false);

/** Calls `repeat`, in which each evaluation makes one attempt. Use it only to repeat evaluations that were accepted. */
export function withSingleAttempts<T>(repeat: () => T): T {
  requirePatches().watchUpdates();
  return isSingle.during(true, repeat);
}

/** Calls `run` as this attempt. Every evaluation passes here, so it needs no closure for `during`. */
function performAttempt<T>(attempt: IdentityAttempt, run: (copies: Copies | null) => T): T {
  const outer = current.value;
  current.value = attempt;
  try {
    return run(attempt.copies);
  } finally {
    current.value = outer;
  }
}

/** Returns the result of an evaluation. Throws if it depends on the answer to an ambiguous comparison. */
export function unambiguous<T>(evaluation: ComparingEvaluation<T>): T {
  const first = new IdentityAttempt(isSingle.value ? new Copies() : null, []);
  const shared = performAttempt(first, evaluation.attempt);
  if (first.cause === null) return shared;
  evaluation.drop(shared);
  return repeatOnCopies(evaluation, first, first.cause);
}

function repeatOnCopies<T>(evaluation: ComparingEvaluation<T>, first: IdentityAttempt, cause: Error): T {
  const { attempt, agree, drop, canCopy, refusal } = evaluation;
  if (!canCopy) throw refusal("depends on the object identity of equal values; use same(a, b)", cause);
  requirePatches().watchUpdates();
  let last = new IdentityAttempt(new Copies(), []);
  const result = performAttempt(last, attempt);
  if (first.hasComparedCopies && !last.hasCompared) throw refusal(AMBIGUOUS, cause);
  for (let count = 1; ; count++) {
    const at = last.choices.findLastIndex(({ answer }) => answer);
    if (at === -1) return result;
    const { stack } = last.choices[at];
    if (count === ATTEMPTS_MAX) throw refusal(TOO_MANY, stack);
    last = new IdentityAttempt(new Copies(), [...last.choices.slice(0, at), { answer: false, stack }]);
    const other = performAttempt(last, attempt);
    if (!last.hasUsedAll || !agree(result, other)) throw refusal(AMBIGUOUS, stack);
    drop(other);
  }
}

/** Builds the error for `ComparingEvaluation.refusal`. `name` describes the spec function, as in "action Fill:". */
export function refusalOf(name: string, culprit: string, message: string, stack: Error): RuleError {
  return new RuleError(`${name} ${message}`, culprit, callSite(stack));
}
