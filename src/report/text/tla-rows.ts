/** Lays out states and changes of a TLA+ spec as rows. Its variables are often large, and have records as keys. */
import type { Itf, ItfState, TraceStep } from "../../engine/step/trace.ts";
import { format, listItems, mapEntries, recordFields, setMembers } from "../itf.ts";

/** A path with more characters than this is split between the two columns; see `narrowRow`. */
const PATH_MAX = 36;

/** Returns the text after a step's action: its inner action, the link of its message, and its location. */
export function stepDetails({ innerAction, received, location }: TraceStep): string {
  const at = innerAction?.location ?? location;
  return [
    innerAction === undefined ? "" : ` > ${innerAction.text}`,
    received.length === 0 ? "" : `  ${received[0].from ?? ""}->${received[0].to}`,
    at === null ? "" : `  (${at.file}:${at.line}:${at.column})`,
  ].join("");
}

/** Formats a state as a TLA+ conjunction. A value that is too wide for one row gets a row for each member. */
export function conjunctRows(state: ItfState, width: number): string[][] {
  const room = width - Math.max(...Object.keys(state).map(({ length }) => length)) - "/\\   = ".length;
  return Object.entries(state).flatMap(([name, value]) => {
    const whole = format(value);
    const lines = whole.length <= room ? [] : linesOf(value);
    // Keep the value on one row if its members average at most 16 characters, which is easier to read.
    const [first, ...others] = lines.length > 1 && whole.length > 16 * lines.length ? lines : [whole];
    return [[`/\\ ${name}`, `= ${first}`], ...others.map((line) => ["", line])];
  });
}

function linesOf(value: Itf): string[] {
  const within = (open: string, items: readonly string[] | undefined, between: string, close: string) =>
    items?.map((item, at) => (at === 0 ? open : "") + item + (at === items.length - 1 ? close : between));
  const entries = mapEntries(value)?.map(([key, item]) => `${format(key)} :> ${format(item)}`);
  const fields = Object.entries(recordFields(value) ?? {}).map(
    ([name, item]) => `${name} |-> ${format(item)}`,
  );
  return (
    within("(", entries, " @@", ")") ??
    within("{", setMembers(value)?.map(format), ",", "}") ??
    within("<<", listItems(value)?.map(format), ",", ">>") ??
    within("[", fields, ",", "]")!
  );
}

/** If a row's path is too long, moves its `[key]` part to the second column, which can wrap. */
export function narrowRow(row: readonly string[]): readonly string[] {
  const [path = "", text = ""] = row;
  const at = path.indexOf("[");
  return path.length <= PATH_MAX || at < 0 ? row : [path.slice(0, at), `${path.slice(at)}  ${text}`];
}
