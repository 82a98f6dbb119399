/** openraft: the refusal of a pre-vote does not pass on its term. */
import { defineRaft } from "../define.ts";
import type { PreVote } from "../modules/pre-vote.ts";

export default defineRaft<PreVote>({
  name: "or-1796",
  defaults: { preVote: true, crash: 1 },
  change: { rules: () => ({ learnsFromRefusal: false }) },
});
