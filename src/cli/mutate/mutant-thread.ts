/** The thread program of mutant-search.ts. It must be in this folder, where src/pack.js looks for it. */
export { load, placesRun, search } from "../../mutate/search.ts";
