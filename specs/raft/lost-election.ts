/** Raft: the reasons why a server cannot win the election that availability.ts simulates, and their wording. */
import type { Unordered } from "dscheck";
import type { Node } from "./server.ts";

/** The rule that keeps a vote from a candidate, and the server that applies this rule. */
export interface Refusal {
  /** The server that applies the rule. */
  readonly by: "voter" | "candidate";
  /** The name of the rule. */
  readonly rule: string;
}

/** The result of asking one server for its vote in a simulated election. */
export type Vote = "granted" | "down" | "cut off" | Refusal;

/** A round of votes or pre-votes that the rule `rule` does not accept. */
export interface LostRound {
  readonly round: "election" | "pre-vote";
  readonly rule: "isQuorum" | "wouldStand";
  /** Returns the vote of another server, or null if it is unknown. */
  readonly voteOf: (j: Node) => Vote | null;
}

export type Obstacle = "down" | "still leader" | "may not stand" | LostRound;

/** Returns the sentence that says why server i cannot become the leader. */
export function obstacleInWords(i: Node, obstacle: Obstacle, others: Unordered<Node>): string {
  if (obstacle === "down") return `${i} is down.`;
  if (obstacle === "may not stand") return `${i} may not campaign (mayStand).`;
  if (obstacle === "still leader")
    return `${i} has no quorum, but stays leader and does not campaign (timedOut).`;
  const votes = others.reduce<string[]>((all, j) => {
    const vote = obstacle.voteOf(j);
    return vote === null ? all : all.concat(voteInWords(i, j, vote));
  }, []);
  const details = votes.length === 0 ? "" : `: ${votes.join(", ")}`;
  return `${i} loses the ${obstacle.round} (${obstacle.rule})${details}.`;
}

function voteInWords(i: Node, j: Node, vote: Vote): string {
  if (vote === "granted") return `${j} votes for it`;
  if (typeof vote === "string") return `${j} is ${vote}`;
  if (vote.by === "voter") return `${j} refuses (${vote.rule})`;
  return `${i} ${vote.rule === "peers" ? "does not ask" : "ignores the vote of"} ${j} (${vote.rule})`;
}
