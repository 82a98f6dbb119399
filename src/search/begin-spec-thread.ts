/** Sets up a thread that evaluates a spec's functions. */

import { type FunctionKind, inWords, watchCalls } from "../engine/evaluation/call-frame.ts";
import { evaluationBegins, evaluationEnds, watchOuterChanges } from "../sanitizer/outer-changes.ts";
import { refuseMisuse } from "../sanitizer/patches/collections.ts";
import { callBegins, callEnds, publishCalls } from "./spec-calls.ts";
import "../sanitizer/patches/index.ts";
import { specScope } from "../base/spec-scope.ts";
import { printImmutable, refuseExit, replaceConsole } from "../sanitizer/patches/spec-console.ts";
import { watchIdentityHashes } from "../sanitizer/reuse/identity-hashes.ts";

let isPatched = false;

/** Call this in each job, before loading the spec. `calls` shows which spec function each thread runs; `thread` is our index. */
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
  replaceConsole();
  if (isPatched) return;
  isPatched = true;
  watchOuterChanges();
  refuseMisuse();
  printImmutable();
  refuseExit();
  watchIdentityHashes();
}

const knownFunctions = specScope.collection(
  new Map<string, { readonly kind: FunctionKind; readonly words: string }>(),
);

/** Caches `inWords`, because a new string would be hashed again on each call. */
function knownWords(kind: FunctionKind, name: string): string {
  const known = knownFunctions.get(name);
  if (known?.kind === kind) return known.words;
  const words = inWords(kind, name);
  knownFunctions.set(name, { kind, words });
  return words;
}
