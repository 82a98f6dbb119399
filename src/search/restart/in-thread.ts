/** Restarts in the thread that evaluates the spec. There, the engine asks for a restart by throwing an error. */
import { IdleOffWanted } from "../../engine/idle/idle-steps.ts";
import { IgnoreOffWanted, off } from "../../engine/ignore/ignore-off.ts";
import { RoundRefuted } from "../../engine/ignore/learner.ts";
import { SplitWanted } from "../../engine/split/split-wanted.ts";
import { EvaluationError, RuleError } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import {
  CompactOffWanted,
  MessagesPileUp,
  OwnTestsWanted,
  ReduceOffWanted,
  RelaxWanted,
  RoundsOffWanted,
  RoundsRefused,
} from "../reduce/reduce-off.ts";
import { type Adjustments, afterRestart, type Restart } from "./restart.ts";

type Reasons = readonly Restart["reason"][];

/** The reasons for which a search keeps more of the messages that `m.ignore` drops. */
export const FOR_MESSAGES: Reasons = ["ignore-off", "learned"];

/** Returns the restart that an error asks for, or null. */
export function restartOf(error: unknown): Restart | null {
  if (error instanceof SplitWanted) return { reason: "split", plans: error.plans };
  if (error instanceof IgnoreOffWanted) return { reason: "ignore-off", networks: error.wanted };
  if (error instanceof RoundRefuted) return { reason: "learned", learned: error.learned };
  if (error instanceof IdleOffWanted) return { reason: "idle-off", because: error.message };
  if (error instanceof ReduceOffWanted) return { reason: "reduce-off", because: error.message };
  if (error instanceof OwnTestsWanted) return { reason: "own-tests" };
  if (error instanceof CompactOffWanted)
    return { reason: "compact-off", because: error.message, property: error.culprit };
  if (error instanceof MessagesPileUp) return { reason: "pile-up" };
  if (error instanceof RelaxWanted) return { reason: "relax", relaxed: error.relaxed };
  if (error instanceof RoundsOffWanted)
    return {
      reason: "rounds-off",
      because: error.message,
      ...(error.culprit !== null && { property: error.culprit }),
      ...(error instanceof RoundsRefused && { bounded: error.bounded }),
    };
  return null;
}

/**
 * A learned test may wrongly drop a message from the middle of a queue, and so lead to a state that is unreachable. If an
 * error of the spec may be due to that, returns a request to keep the messages of those queues. Otherwise returns null.
 */
export function queuesToKeep(error: unknown, model: Model): IgnoreOffWanted | null {
  const queues = [...model.learnedNetworks].filter(({ role }) => role === "channel");
  const isOfSpec = error instanceof RuleError || error instanceof EvaluationError;
  if (!isOfSpec || queues.length === 0) return null;
  return new IgnoreOffWanted(off(queues, "the spec failed while messages were dropped from its queues"));
}

/** Returns whether an error asks for a restart for one of these reasons. */
function isRestart(error: unknown, reasons: Reasons): boolean {
  const restart = restartOf(error);
  return restart !== null && reasons.includes(restart.reason);
}

/** Applies the restart that an error asks for. Throws the error again unless it has one of these reasons. */
export function afterError(earlier: Adjustments, error: unknown, reasons: Reasons): Adjustments {
  if (!isRestart(error, reasons)) throw error;
  return afterRestart(earlier, restartOf(error)!);
}

/** Calls `search` until it no longer asks for a restart for one of these reasons. */
export function withRestarts<Result>(reasons: Reasons, search: (adjustments: Adjustments) => Result): Result {
  for (let adjustments: Adjustments = {}; ; ) {
    try {
      return search(adjustments);
    } catch (error) {
      adjustments = afterError(adjustments, error, reasons);
    }
  }
}
