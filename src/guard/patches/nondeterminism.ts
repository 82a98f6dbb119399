/** Loads a spec so that its own files cannot ask clocks or for random numbers (see guard/patches/clocks.ts). */

import type { Bundle } from "../../check/load/bundle.ts";
import { specErrorWhileLoading } from "../../engine/evaluation/evaluate-spec.ts";
import { beginLoading } from "./clocks.ts";

/** Calls `load`, which loads a part of a spec. Throws a RuleError if the spec breaks a rule meanwhile. */
export async function withoutNondeterminism<T>(bundle: Bundle, load: () => Promise<T>): Promise<T> {
  const end = begin(bundle);
  try {
    return unbroken(await load());
  } finally {
    end();
  }
}

/** The same for a function that returns at once. */
export function withoutNondeterminismNow<T>(bundle: Bundle, load: () => T): T {
  const end = begin(bundle);
  try {
    return unbroken(load());
  } finally {
    end();
  }
}

/** Throws the rule that the spec broke, even if a `try` in it caught the error. */
function unbroken<T>(loaded: T): T {
  const broken = specErrorWhileLoading();
  if (broken !== null) throw broken;
  return loaded;
}

function begin({ file, url, locateError }: Bundle): () => void {
  specErrorWhileLoading();
  return beginLoading((frame) => {
    if (!frame.includes(`${url}:`) && !frame.includes(`${file}:`)) return false;
    const place = locateError(Object.assign(new Error(), { stack: frame }));
    return place !== null && !/[\\/]node_modules[\\/]/.test(place.file);
  });
}
