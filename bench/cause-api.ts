/** In causes.js, specs import this module as "dscheck". It exports only the spec language, so it needs no build. */
import "../src/guard/patches/index.ts";

export { same } from "../src/engine/identity/same.ts";
export * from "../src/spec/index.ts";
