/** What the specs import as "dscheck" in causes.js: the language, without the commands, which need the built package. */
import "../src/guard/patches/index.ts";

export { same } from "../src/engine/identity/same.ts";
export * from "../src/spec/index.ts";
