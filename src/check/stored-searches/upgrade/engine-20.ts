/** The corrections of engine 20. Each restarts every search whose spec has its construct, however the spec uses it. */
import { ALWAYS_IN_PLACE, readsSharedOneShot } from "../../../sanitizer/lint/in-place.ts";
import { propertyName } from "../../../sanitizer/lint/parsed-module.ts";
import { names } from "./engine-15.ts";
import type { Correction } from "./evidence.ts";

const OF_PROCESS = ["threadCpuUsage", "resourceUsage", "availableMemory", "rss"];
const OF_CRYPTO =
  /\b(randomUUIDv7|randomFill|getRandomValues|generate(Key|Prime)\w*|pseudoRandomBytes|p?rng|encapsulate)\b/;
const SET_METHODS = [
  "union",
  "intersection",
  "difference",
  "symmetricDifference",
  "isSubsetOf",
  "isSupersetOf",
  "isDisjointFrom",
];

export const OF_ENGINE_20: readonly Correction[] = [
  {
    subject: "the detection of clocks and random numbers",
    affects: ({ module }) =>
      (names(module, ["Temporal"]) && names(module, ["Now"])) ||
      (module.text.includes("process") && names(module, OF_PROCESS)) ||
      (module.text.includes("crypto") && OF_CRYPTO.test(module.text)),
  },
  {
    // A checkpoint needs no restart, because search/checkpoint/earlier-deadlocks.ts judges its states again.
    subject: "a deadlock behind a bound",
    affects: ({ module, hasExcusedStates = false }) => hasExcusedStates && names(module, ["within"]),
  },
  { subject: "the locale that navigator shows", affects: ({ module }) => names(module, ["navigator"]) },
  {
    subject: "the methods that combine native Sets",
    affects: ({ module }) =>
      names(module, SET_METHODS) &&
      module.nodes.some((node) => module.globalNameOf(node) === "Set" && module.isOwn(node)),
  },
  {
    subject: "the detection of side effects",
    affects: ({ module }) =>
      module.nodes.some(
        (node) =>
          (ALWAYS_IN_PLACE.test(propertyName(node) ?? "") || readsSharedOneShot(module, node)) &&
          module.isOwn(node),
      ),
  },
];
