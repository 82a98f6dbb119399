/** Refuses clocks and random numbers in a spec's own files while the spec loads (see clocks.ts). */

import { specErrorWhileLoading } from "../../engine/evaluation/evaluate-spec.ts";
import { type SourceLocation, withoutReloads } from "../../spec/call-site.ts";
import { beginLoading } from "./clocks.ts";

interface Bundle {
  readonly file: string;
  readonly url: string;
  readonly locateError: (error: unknown) => SourceLocation | null;
}

/** Calls `load`, which loads a part of a spec. Throws a RuleError if the spec breaks a rule meanwhile. */
export async function withoutNondeterminism<T>(bundle: Bundle, load: () => Promise<T>): Promise<T> {
  const end = begin(bundle);
  try {
    return withoutSpecError(await load());
  } finally {
    end();
  }
}

/** The synchronous form of `withoutNondeterminism`. */
export function withoutNondeterminismNow<T>(bundle: Bundle, load: () => T): T {
  const end = begin(bundle);
  try {
    return withoutSpecError(load());
  } finally {
    end();
  }
}

/** Throws the spec error of the load, if there was one, even if a `try` in the spec caught it. */
function withoutSpecError<T>(loaded: T): T {
  const specError = specErrorWhileLoading();
  if (specError !== null) throw specError;
  return loaded;
}

function begin({ file, url, locateError }: Bundle): () => void {
  specErrorWhileLoading();
  return beginLoading((frame) => {
    if (!withoutReloads(frame).includes(`${url}:`) && !frame.includes(`${file}:`)) return false;
    const place = locateError(Object.assign(new Error(), { stack: frame }));
    return place !== null && !/[\\/]node_modules[\\/]/.test(place.file);
  });
}
