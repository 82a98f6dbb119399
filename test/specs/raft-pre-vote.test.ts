/** Every spec with the module `preVote` names the module's reductions as an assumption, however the spec is built. */
import { expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import type { PreVote } from "../../specs/raft/modules/pre-vote.ts";
import assembled from "../../specs/raft-pre-vote.ts";
import { explore } from "../support/engine.ts";

const variant = defineRaft({
  name: "variant",
  defaults: { preVote: true },
  change: { settles: (me) => me },
});

const ofPreVotes = ({ assumed }: { readonly assumed: readonly string[] }) =>
  assumed.filter((claim) => claim.includes("the deciding pre-vote"));

test("the assumption of a spec that calls preVote names the argument to change", () => {
  const model = assembled.instantiate(assembled.resolve({}));
  expect(ofPreVotes(model)).toEqual([expect.stringContaining("the second argument of preVote")]);
});

test.each([
  [{}, [expect.stringContaining("set unreduced=all")]],
  [{ unreduced: "steps" }, [expect.stringContaining("set unreduced=all")]],
  [{ unreduced: "all" }, []],
  [{ preVote: false }, []],
])("the assumptions of a variant with %j", (values, claims) => {
  expect(ofPreVotes(variant.instantiate(variant.resolve(values)))).toEqual(claims);
});

test("dropping the assumption reveals a server that forgets its vote when a pre-vote is refused", () => {
  const forgetful = defineRaft<PreVote>({
    name: "forgetful",
    defaults: { nodes: 2, requests: 0, preVote: true, extraPolls: 1, unreduced: "all" },
    change: {
      settles: (me, { cause }) =>
        cause?.type === "PreVoteResponse" && cause.grantedFor === null ? me.set("votedFor", null) : me,
    },
  });
  const { violations } = explore(forgetful.instantiate(forgetful.resolve({})), {
    properties: ["VotePersistence"],
  });
  expect(violations).toMatchObject([{ property: "VotePersistence" }]);
});
