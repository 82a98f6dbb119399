/** The message for a search that stopped before it had a verdict, at a limit or because a table was full. */

import { MEMORY_SETTING } from "../base/os/address-space.ts";
import { grouped } from "../base/text/layout.ts";
import { type Full, type StopReason, stopReason } from "../engine/stop.ts";
import { hasTrait, sampleOf } from "./methods/search-kind.ts";
import type { SearchOptions } from "./options.ts";
import type { SearchResult } from "./result.ts";

/** Raising --max-memory above this size does not make the tables any larger. */
const TABLES_MEMORY_BYTES_MAX = 16 * 2 ** 30;

interface Stop {
  readonly stop: number;
  /** The table that was full, if that is the reason. */
  readonly full: Full;
  readonly growing: string;
  readonly unended: string | null;
  readonly undecided: readonly Undecided[];
  readonly unshown?: readonly string[];
  /** The average number of permutations that symmetry reduction tried per generated state. */
  readonly ordersTried: number;
  readonly isTla?: boolean;
  /** The number of workers, if they took a notable part of the memory. */
  readonly crowding?: number | undefined;
}

/** An undecided temporal property. `bounds` names the bounds, budgets and constraints that may hide a violation. */
export type Undecided = NonNullable<NonNullable<SearchResult["stopped"]>["undecided"]>[number];

/** With at least this many permutations per state, symmetry reduction takes most of the time. */
const ORDERS_MAX = 10;

export function stoppedAt(
  {
    stop,
    full,
    growing: grows,
    unended,
    ordersTried,
    isTla = false,
    undecided,
    unshown = [],
    crowding,
  }: Stop,
  options: SearchOptions,
  states: SearchResult["states"],
): SearchResult["stopped"] {
  const by = stopReason(stop);
  if (by === "none") return null;
  const growing =
    ordersTried < ORDERS_MAX
      ? grows
      : `symmetry reduction takes most of the time, because many ids differ only in how they refer to each other (for example, nodes in a ring); try --no-symmetry${isTla ? "" : ", or declare the ids with m.orderedIds()"}`;
  const where = countsInWords(states, options);
  if (by === "bounds") return { by, message: undecidedText(undecided), growing: "", undecided };
  const [why, advice] = reasonOf(by, full, options);
  const claims = unshown.map((network) => `, and m.ignore(${network}) was not fully tested`).join("");
  // Walks store no states, so they have no counts.
  const reason = options.task?.name === "walk-batch" ? `${why} during random walks` : `${why}: ${where}`;
  const text = `${reason}; no verdict${claims}`;
  const fewerWorkers =
    by === "memory" && crowding !== undefined
      ? `Each of the ${crowding} workers needs memory of its own, so a lower --workers leaves more room`
      : "";
  const message =
    unended === null
      ? [text, growing || advice, fewerWorkers].filter((part) => part !== "").join(". ")
      : `${text}, because ${unended} did not return`;
  return {
    by,
    message,
    growing,
    ...(unended === null ? {} : { unended }),
    ...(fewerWorkers === "" ? {} : { fewerWorkers }),
    ...(unshown.length === 0 ? {} : { unshown }),
  };
}

function countsInWords({ distinct, queued, depth }: SearchResult["states"], options: SearchOptions): string {
  if (hasTrait(options, "shares-cases"))
    return `${grouped(distinct - queued)} cases done, ${grouped(queued)} waiting`;
  const stored = hasTrait(options, "counts-sets")
    ? "sets of states"
    : `distinct states, depth ${grouped(depth)}`;
  return `${grouped(distinct)} ${stored}, ${grouped(queued)} queued`;
}

function undecidedText(undecided: readonly Undecided[]): string {
  const text = undecided.map(({ property, bounds }) => `${property} (bounds: ${bounds.join(", ")})`);
  return `no verdict for ${text.join("; ")}: in every candidate counterexample, a bound disables a fair action. Remove the bound and keep the model finite in another way, or replace the bound with a guard in the action`;
}

function reasonOf(
  by: Exclude<StopReason, "none" | "bounds">,
  full: Full,
  options: SearchOptions,
): [why: string, advice: string] {
  const { task, secondsGiven, secondsMax, statesMax, depthMax, memoryBytesMax } = options;
  switch (by) {
    case "interrupt":
      return ["interrupted", ""];
    case "seconds":
      return [
        `stopped at --max-seconds ${secondsGiven ?? secondsMax}`,
        "Raise --max-seconds or lower the bounds",
      ];
    case "memory":
      return [
        `stopped at --max-memory ${(memoryBytesMax / 2 ** 30).toFixed(2)} GiB`,
        `Raise ${MEMORY_SETTING} or lower the bounds`,
      ];
    case "states":
      return [`stopped at --max-states ${grouped(statesMax!)}`, "Raise --max-states or lower the bounds"];
    case "sample":
      if (task?.name === "tlc-walks") return ["random walks found nothing", ""];
      return [`only a sample of about ${sampleOf(options)!.width} states at each depth was explored`, ""];
    case "disk":
      return [
        `stopped because the disk that holds ${options.checkpoint!.directory} is nearly full`,
        "Free some space on that disk",
      ];
    case "depth":
      return [`stopped at --max-depth ${depthMax}`, "Raise --max-depth"];
    case "capacity": {
      const grows = (full === "states" || full === "values") && memoryBytesMax < TABLES_MEMORY_BYTES_MAX;
      return [
        `stopped because there is no room for more ${full}`,
        grows ? `Raise ${MEMORY_SETTING} or lower the bounds` : "Lower the bounds",
      ];
    }
  }
}
