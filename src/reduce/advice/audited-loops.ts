/**
 * Finds a loop over ids whose audit takes much of a search's time. The audit repeats an evaluation that reads the order
 * of ids under all their orders, which are 120 for five nodes. This file counts these calls; it changes no result.
 */
import type { Engine } from "../../engine/engine.ts";
import { callsSoFar, readsOrder } from "../../engine/evaluation/call-frame.ts";
import type { Read } from "../../engine/evaluation/observe.ts";
import { placeOfOrderRead } from "../../spec/values/order-reads.ts";
import { atPlace } from "./place.ts";

/** Fewer calls take less than a second or two. */
const CALLS_MIN = 20_000;

/** The audit of loops is slow if it has this share of the calls. Its share of the time is higher, as it also renames states. */
const SHARE_MIN = 0.25;

/** Apart from its calls of the spec, a box costs about as much as this many calls. */
const BOX_CALLS = 4;

/** Without its loop, an evaluation would be repeated about this often. */
const USUAL_REPETITIONS = 2;

export class AuditedLoops {
  readonly #onFound: () => void;
  readonly #callsBefore = callsSoFar();
  /** By the name of a function: the calls that its loops have added. */
  readonly #calls = new Map<string, number>();
  #loopCalls = 0;
  #boxCount = 0;
  /** The function with the most calls when the audit was last slow. */
  #slowest: { readonly name: string; readonly place: string } | null = null;

  /** Wraps the audit's hooks, so the engine must already have them. Calls `onFound` for each new slowest loop. */
  constructor({ transitions, checks, model }: Engine, onFound: () => void) {
    this.#onFound = onFound;
    const auditAction = transitions.onEvaluation;
    const auditAnswer = checks.onEvaluation;
    // With `picksByOrder`, every evaluation gets all renamings, so removing a loop would gain nothing.
    if (auditAction === null || auditAnswer === null || model.picksByOrder) return;
    transitions.onEvaluation = (instance, message, ids, evaluation) => {
      if (!evaluation.readsOrder) return auditAction(instance, message, ids, evaluation);
      return this.#counting(
        instance.action.name,
        () => auditAction(instance, message, ids, evaluation),
        () => transitions.observe(instance, message, ids),
      );
    };
    checks.onEvaluation = (evaluation) => {
      if (!readsOrder()) return auditAnswer(evaluation);
      const { check, instance, before, after } = evaluation;
      return this.#counting(
        check.name,
        () => auditAnswer(evaluation),
        () => checks.observe(check, instance.bound, before, after),
      );
    };
  }

  noteBox(): void {
    this.#boxCount++;
  }

  /** Returns one explanation, or none. */
  explain(): string[] {
    if (this.#slowest === null || !this.#isSlow()) return [];
    const { name, place } = this.#slowest;
    return [
      `The audit takes much of the time, because ${name} loops over ids${place}, and is repeated for each order of the ids. Replace that loop with map, filter, toMap, count, some or every, which read no order.`,
    ];
  }

  #counting(name: string, audit: () => readonly Read[], evaluate: () => unknown): readonly Read[] {
    const before = callsSoFar();
    const reads = audit();
    const added = callsSoFar() - before - USUAL_REPETITIONS;
    if (added <= 0) return reads;
    const calls = (this.#calls.get(name) ?? 0) + added;
    this.#calls.set(name, calls);
    this.#loopCalls += added;
    if (name !== this.#slowest?.name && this.#isSlow() && calls === Math.max(...this.#calls.values())) {
      this.#slowest = { name, place: atPlace(placeOfOrderRead(evaluate)) };
      this.#onFound();
    }
    return reads;
  }

  #isSlow(): boolean {
    const work = callsSoFar() - this.#callsBefore + BOX_CALLS * this.#boxCount;
    return this.#loopCalls >= Math.max(CALLS_MIN, SHARE_MIN * work);
  }
}
