/** Explains why a search was slow, and what to change in the spec. */
import type { SearchResult } from "../../search/result.ts";
import { listed } from "../layout.ts";

/** Returns a paragraph for each cause. `recipes` is the path of RECIPES.md. */
export function speedAdvice(result: SearchResult, recipes = "RECIPES.md"): string[] {
  const { whyWhole, failure, slowVariables = [], crowdedVariables = [], wholeReaders = [] } = result;
  if (whyWhole !== undefined && failure === null)
    return [
      `Sets and Maps were searched as whole values, which is slow, because the search by key ended with this: ${whyWhole.message}`,
    ];
  const causes: string[] = [];
  if (slowVariables.length > 0)
    causes.push(
      `${listed(slowVariables)} ${slowVariables.length === 1 ? "has" : "have"} a new value in at least one state of ten, and the spec runs again for each. Keep servers in m.perNode, messages in m.network, and unrelated values in variables of their own; see "Specs that are fast" in ${recipes}.`,
    );
  if (crowdedVariables.length > 0)
    causes.push(
      `Many members of ${listed(crowdedVariables)} are stored together, and that is new in at least one state of ten. Give them fields from and to that hold ids, or keep each kind of member in a cell of its own.`,
    );
  for (const variable of new Set(wholeReaders.map((reader) => reader.variable))) {
    const names = wholeReaders.filter((reader) => reader.variable === variable).map(({ name }) => name);
    causes.push(
      `${listed(names)} ${names.length === 1 ? "goes" : "go"} through all of ${variable}, and ${names.length === 1 ? "runs" : "run"} again for each new value of it. Ask for one member with has() or get(), give an action the range { x: ${variable} } and test x in the action, assert where a member is added, or keep what is looked for in a variable of its own.`,
    );
  }
  return causes;
}
