/** Validates the options of `passingTraces` and `assertFollows`, as far as possible without the spec. */

import { wrongOption } from "../../base/errors.ts";
import { refuseContainer, withInherited } from "../../check/options/inherited.ts";
import { checkOptions } from "../../check/options/options.ts";
import { rawOptionsOf } from "../../check/options/program-options.ts";
import { show } from "../../check/options/shapes.ts";
import { isFields } from "../../engine/step/pattern.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import type { TraceOptions } from "./api.ts";
import type { TraceRequest } from "./transferred.ts";
import { DEFAULT_WALKS, walkCountOf } from "./walk-settings.ts";

const NAMES: readonly (keyof TraceOptions)[] = [
  "nodes",
  "parameters",
  "set",
  "faults",
  "walks",
  "seed",
  "maxDepth",
  "tryDisabled",
  "config",
  "library",
  "messageFields",
];

export type TraceCaller = "passingTraces" | "assertFollows";

/** `ownNames` are the options that the caller reads itself. */
export function requestOf(
  caller: TraceCaller,
  spec: string | URL,
  given: TraceOptions,
  ownNames: readonly string[] = [],
): TraceRequest {
  // In Jest, a URL is no instance of this module's class.
  if (typeof spec !== "string" && typeof spec?.href !== "string")
    throw wrongOption(
      `${caller}(): the first argument is not the path or URL of a spec's file; write new URL("./spec.ts", import.meta.url)`,
    );
  refuseUnknown(caller, given, [...NAMES, ...ownNames]);
  const entries = Object.entries(withInherited(given, NAMES)).filter(([name]) => !ownNames.includes(name));
  const { walks, tryDisabled = [], seed, maxDepth, ...ofModel }: TraceOptions = Object.fromEntries(entries);
  if (!Array.isArray(tryDisabled) || tryDisabled.some((name) => typeof name !== "string"))
    throw wrongOption(`tryDisabled: ${show(tryDisabled)} is not a list of the names of actions`);
  const ofWalks = checkOptions(
    { simulate: true, seed, maxDepth: maxDepth ?? DEFAULT_WALKS.depthMax },
    "program",
  );
  return {
    spec: String(spec),
    options: checkOptions(rawOptionsOf("check", ofModel), "program"),
    settings: {
      walkCount: walkCountOf("walks", walks ?? DEFAULT_WALKS.count),
      seed: ofWalks.seed!,
      depthMax: ofWalks.search.depthMax!,
      triedActions: tryDisabled,
    },
  };
}

function refuseUnknown(caller: TraceCaller, given: unknown, known: readonly string[]): void {
  if (!isFields(given)) throw wrongOption(`${caller}(): expected an object of options, got ${String(given)}`);
  refuseContainer(`the options of ${caller}()`, given);
  const unknown = Object.keys(given).find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw wrongOption(`${caller}() has no option ${unknown}${didYouMean(unknown, known)}`);
}
