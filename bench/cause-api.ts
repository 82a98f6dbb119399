/** In causes.js, specs import this module as "dscheck". It exports only the spec language, so it needs no build. */
import "../src/sanitizer/patches/index.ts";

export { defineRefinement } from "../src/check/refinement/map.ts";
export { same } from "../src/engine/identity/same.ts";
export { byzantineQuorum } from "../src/spec/byzantine.ts";
export * from "../src/spec/index.ts";

/** The bundle has every spec, but causes.js loads none that runs a real library. */
export function driverHello(): never {
  throw new Error("bench/causes.js cannot run the driver of a library");
}
