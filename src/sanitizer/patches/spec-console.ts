/** Patches `console` and `process.exit` in the threads that run a spec. */
import { Console } from "node:console";
import { Collection, isKeyed, isList, isRecord, isSet, isStack, Record } from "immutable";
import { specScope } from "../../base/spec-scope.ts";
import { SpecError } from "../../spec/errors.ts";
import { INSPECT, isPrinting } from "../../spec/values/printing.ts";

type Inspect = (value: unknown, options: unknown) => string;

const isMuted = specScope.variable(false);

/** Silences the console while functions of a spec are evaluated again, so that their output is not repeated. */
export function mute(on: boolean): void {
  isMuted.value = on;
}

/** Calls `work`, which only tries the spec's functions out, and discards what these functions print. */
export function muted<T>(work: () => T): T {
  const before = isMuted.value;
  mute(true);
  try {
    return work();
  } finally {
    mute(before);
  }
}

/** Sends the output of a spec to standard error, so that it cannot get between the lines of a report. */
export function replaceConsole(): void {
  globalThis.console = new Proxy(new Console(process.stderr), {
    get(target, name) {
      const member: unknown = Reflect.get(target, name, target);
      if (typeof member !== "function") return member;
      return (...given: readonly unknown[]) =>
        isMuted.value ? undefined : isPrinting.during(true, () => Reflect.apply(member, target, given));
    },
  });
}

/** Makes the collections and records of Immutable.js print their contents, not their internal structure. */
export function printImmutable(): void {
  const asContents = function (this: unknown, _depth: number, options: unknown, inspect: Inspect): string {
    const [name, contents] = contentsOf(this);
    return `${name} ${inspect(contents, options)}`;
  };
  for (const of of [Collection, Record] as const)
    Object.defineProperty(of.prototype, INSPECT, { value: asContents, configurable: true });
}

function contentsOf(value: unknown): [name: string, contents: unknown] {
  if (isRecord(value)) return [Record.getDescriptiveName(value), value.toObject()];
  const collection = value as Collection<unknown, unknown>;
  if (isKeyed(collection)) return ["immutable", new Map(collection.entries())];
  if (isSet(collection)) return ["immutable", new Set(collection.values())];
  return [isList(collection) ? "List" : isStack(collection) ? "Stack" : "Seq", [...collection.values()]];
}

/** Refuses `process.exit()`, which would end only this thread, while the other threads wait for it. */
export function refuseExit(): void {
  const exit = process.exit;
  process.exit = () => {
    throw new SpecError("calls process.exit(), which would end the check without a verdict; remove it");
  };
  // After an uncaught error, Node.js emits "exit" and then calls process.exit(). That call must end the thread.
  process.once("exit", () => {
    process.exit = exit;
  });
}
