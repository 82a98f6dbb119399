/** openraft: a server does not adopt the later term in the refusal of its pre-vote. */
import { defineRaft } from "../define.ts";
import type { PreVote } from "../modules/pre-vote.ts";

export default defineRaft<PreVote>({
  name: "or-1796",
  defaults: { preVote: true, crash: 1 },
  change: { rules: () => ({ learnsFromRefusal: false }) },
});
