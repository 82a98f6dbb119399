/** Where the states of a large search come from, as plain data. census.ts counts it. */

export interface Census {
  /** The number of states that were counted: those of the first levels. */
  readonly states: number;
  /** How many of them remain if their messages are left out; absent if the spec declares no network. */
  readonly withoutMessages?: number;
  /** The variable with the most values comes first. */
  readonly variables: readonly CountedVariable[];
  readonly sender?: BusiestSender;
}

export interface CountedVariable {
  readonly name: string;
  /** The values of a per-node variable, or of a network, are the combinations over all nodes. */
  readonly values: number;
  /** For a record: the values of each field, at any one node. */
  readonly fields: readonly { readonly name: string; readonly values: number }[];
}

/** The action that has sent the largest share of the messages in flight. */
export interface BusiestSender {
  readonly action: string;
  readonly share: number;
}
