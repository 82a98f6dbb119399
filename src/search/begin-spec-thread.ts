/** What holds in every thread that runs functions of a spec, whatever it runs them for. */
import { type FunctionKind, watchCalls } from "../engine/evaluation/call-frame.ts";
import { evaluationBegins, evaluationEnds, watchOuterChanges } from "../guard/outer-changes.ts";
import "../guard/patches/index.ts";
import { refuseMisuse } from "../guard/patches/collections.ts";
import { refuseExit, replaceConsole } from "../guard/patches/spec-console.ts";
import { callBegins, callEnds, tellCalls } from "./spec-calls.ts";

/** Before the spec is loaded. `thread`: its slot in the memory where threads say which function they are in. */
export function beginSpecThread(calls: SharedArrayBuffer, thread: number): void {
  tellCalls(calls, thread);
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
  replaceConsole();
  refuseExit();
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
