/** Two parameters that `unreduced` of raft.ts has replaced. Commands, scenarios and other specs may still name them. */
import { choice, flag } from "dscheck";

export const FORMER_VALUES = {
  removed: { sending: "at-once", refusals: false },
  replaced: { "sending=later": { unreduced: "sending" }, "refusals=true": { unreduced: "refusals" } },
};

/** A class's getters are not own properties, so dscheck does not take them for parameters, and a spread omits them. */
class FormerParameters {
  get sending() {
    return choice(["at-once", "later"], {
      default: "at-once",
      meaning: "whether a leader sends new entries in the same step, or in a later one",
    });
  }

  get refusals() {
    return flag({ default: false, meaning: "answer a message of an older term with the newer term" });
  }
}

/** Lets another spec reuse a former declaration, as in `raft.parameters.sending`. */
export function withFormer<const Current extends object>(
  parameters: Current,
): Current & Readonly<FormerParameters> {
  return Object.assign(new FormerParameters(), parameters);
}
