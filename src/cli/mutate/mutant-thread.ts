/** The program of the thread that mutant-search.ts starts. src/pack.js finds such a program only beside its starter. */
export { load, placesRun, search } from "../../mutate/search.ts";
