/** What holds in every thread that runs functions of a spec, whatever it runs them for. */
import { type FunctionKind, watchCalls } from "../engine/evaluation/evaluate-spec.ts";
import { evaluationBegins, evaluationEnds, watchOuterChanges } from "../guard/outer-changes.ts";
import { specConsole } from "../guard/patches/spec-console.ts";
import { refuseMisuse } from "../spec/collections.ts";
import { SpecError } from "../spec/errors.ts";
import { callBegins, callEnds, publishCalls } from "./spec-calls.ts";

/** Before the spec is loaded. `thread`: its slot in the memory where threads say which function they are in. */
export function beginSpecThread(calls: SharedArrayBuffer, thread: number): void {
  publishCalls(calls, thread);
  watchCalls({
    begins(kind, name) {
      callBegins(knownWords(kind, name));
      evaluationBegins();
    },
    ends() {
      evaluationEnds();
      callEnds();
    },
  });
  watchOuterChanges();
  refuseMisuse();
  // What a spec prints must not get between the lines of a report.
  globalThis.console = specConsole();
  // It would end this thread alone, and others would wait for it. Node.js calls it too, once it has told of an exit:
  // an error that nobody catches must end the thread.
  const exit = process.exit;
  process.exit = () => {
    throw new SpecError("calls process.exit(), which would end the check without a verdict; remove it");
  };
  process.once("exit", () => {
    process.exit = exit;
  });
}

const wordsByKind = new Map<FunctionKind, Map<string, string>>();

/** Returns the same string each time, because a new one would be hashed anew for each call. */
function knownWords(kind: FunctionKind, name: string): string {
  const known = wordsByKind.get(kind)?.get(name);
  if (known !== undefined) return known;
  const words = inWords(kind, name);
  wordsByKind.set(kind, (wordsByKind.get(kind) ?? new Map<string, string>()).set(name, words));
  return words;
}

function inWords(kind: FunctionKind, name: string): string {
  switch (kind) {
    case "initial":
      return name === "m.initial" ? name : `the initial value of ${name}`;
    case "step":
      return `step property ${name}`;
    case "premise":
      return `the premise of ${name}`;
    case "history":
      return `append of ${name}`;
    case "change":
      return `a change of ${name}`;
    case "ignore":
      return `ignore of ${name}`;
    default:
      return `${kind} ${name}`;
  }
}
