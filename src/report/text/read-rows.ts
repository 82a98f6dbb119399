/** The values that a failed property read, as the rows of a table. */

import { groups } from "../../base/maps.ts";
import type { ReadValue, TraceStep, Violation } from "../../engine/step/trace.ts";
import { changesOf } from "../changes.ts";
import { format, isPartOf } from "../itf.ts";
import { isOfView } from "../library.ts";
import { stepName } from "../notation.ts";

/** Returns each path that was read, with its reads before and after the last step. `last` is the later of the two. */
export function readsByPath(reads: readonly ReadValue[]) {
  return groups(reads, ({ what }) => what).map((all) => {
    const [before, after] = ["before", "after"].map((side) => all.find((read) => read.side === side));
    return { before, after, last: after ?? before! };
  });
}

/** Formats a value that a step property read before the step. If it did not read it again, the new value is unknown. */
function stepReadText(before: ReadValue, after: ReadValue | undefined): string {
  const was = format(before.value);
  if (after === undefined) return `${was}, before the step`;
  const is = format(after.value);
  return was === is ? `${is}, unchanged` : `${was} -> ${is}`;
}

/** How a row names the step that wrote its value: `@3` as in a table of nodes, `(step 3)`, or `(step 3, Take(n1))`. */
type WriterForm = "mark" | "step" | "action";

/** Returns a row for each value read. For a step property, the values before and after the step share a row. */
export function readRows({ kind, reads, trace, causes = [] }: Violation, form: WriterForm): string[][] {
  const fields = reads.filter(({ what }) => isOfView(what) && what.includes("]."));
  const isInViewRow = ({ what }: ReadValue): boolean =>
    fields.some((one) => what === one.what || what === nodePath(one));
  const others = readsByPath(reads.filter((read) => !isInViewRow(read))).map(
    ({ before, after, last: { what, value, writtenAt } }) => {
      const shown = kind === "step" && before !== undefined ? stepReadText(before, after) : format(value);
      if (form === "mark") return [what, `${shown}\u00a0@${writtenAt}`];
      const step = writtenAt === 0 ? undefined : trace.find((one) => one.step === writtenAt);
      const written =
        step === undefined
          ? "initial value"
          : `step ${writtenAt}${form === "step" ? "" : `, ${stepName(step)}`}`;
      // The write that mattered need not be the last one.
      const cause = causes.find((one) => one.by === null && one.what === what && one.step < writtenAt);
      const earlier = cause === undefined || kind === "step" ? "" : `; earlier, step ${cause.step}`;
      return [what, `${shown}  (${written}${earlier})`];
    },
  );
  return [...viewRows(fields), ...others];
}

/** Returns the trace with only the events of the histories that the failure read. */
export function withReadEvents({ trace, reads }: Violation): TraceStep[] {
  return trace.map((step) => ({
    ...step,
    recorded: (step.recorded ?? []).filter(({ history }) =>
      reads.some(({ what }) => isPartOf(what, history)),
    ),
  }));
}

const UNCHANGED_MAX = 4;

/** A failure may read a history. Returns the values behind its last event that the trace does not show, because no step changed them. */
export function unchangedRows(violation: Violation): string[][] {
  const { trace, reads } = violation;
  const last = withReadEvents(violation).findLast(
    ({ step, recorded }) => recorded!.length > 0 && reads.some(({ writtenAt }) => writtenAt === step),
  );
  if (last === undefined) return [];
  const changes = trace.slice(1, last.step).flatMap(({ state }, at) => changesOf(trace[at].state, state));
  const isChanged = (what: string): boolean =>
    changes.some(({ path }) => isPartOf(path, what) || isPartOf(what, path));
  return (last.read ?? [])
    .filter(({ what }) => !isChanged(what))
    .slice(0, UNCHANGED_MAX)
    .map(({ what, value }) => [what, `${format(value)}  (initial value, read by step ${last.step})`]);
}

/** Reading the view of a library's node reads all its fields. So a view gets one row. */
function viewRows(fields: readonly ReadValue[]): string[][] {
  return groups(readsByPath(fields), ({ last }) => nodePath(last)).map((all) => {
    const texts = all.map(({ before, last }) => {
      const values = new Set([before ?? last, last].map(({ value }) => format(value)));
      return `${last.what.slice(nodePath(last).length + 1)}: ${[...values].join(" -> ")}`;
    });
    return [nodePath(all[0].last), `{${texts.join(", ")}}`];
  });
}

function nodePath({ what }: ReadValue): string {
  return what.slice(0, what.indexOf("].") + 1);
}
