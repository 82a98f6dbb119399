/** Maps specs/classic/two-phase-commit.ts to transaction.ts. */
import { defineRefinement, type ModelValue } from "dscheck";

export default defineRefinement({
  parameters: (p) => ({ nodes: p.nodes }),
  state: (s, { phase }) => ({ phase: (i: ModelValue<"rm">) => s.get(phase, i) }),
});
