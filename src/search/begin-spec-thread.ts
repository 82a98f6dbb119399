/** Sets up a thread that evaluates a spec's functions. */

import { type FunctionKind, watchCalls } from "../engine/evaluation/call-frame.ts";
import { evaluationBegins, evaluationEnds, watchOuterChanges } from "../guard/outer-changes.ts";
import { refuseMisuse } from "../guard/patches/collections.ts";
import { INITIAL_PREDICATE } from "../spec/model/wording.ts";
import { callBegins, callEnds, publishCalls } from "./spec-calls.ts";
import "../guard/patches/index.ts";
import { refuseExit, replaceConsole } from "../guard/patches/spec-console.ts";

/** Call this before loading the spec. `calls` shows which spec function each thread runs; `thread` is our index. */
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
  replaceConsole();
  refuseExit();
}

const wordsByKind = new Map<FunctionKind, Map<string, string>>();

/** Caches `inWords`, because a new string would be hashed again on each call. */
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
      return name === "m.initial" || name === INITIAL_PREDICATE ? name : `the initial value of ${name}`;
    case "step":
      return `step property ${name}`;
    case "premise":
      return `the premise of ${name}`;
    case "history":
      return `the append to ${name}`;
    case "change":
      return `m.change(${name})`;
    case "ignore":
      return `m.ignore(${name})`;
    default:
      return `${kind} ${name}`;
  }
}
