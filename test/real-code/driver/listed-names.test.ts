/** The notes on misspelt names in the options `routine` and `direct`. */
import { expect, test } from "vitest";
import { doubtsOfListedNames } from "../../../src/real-code/driver/listed-names.ts";
import { modelOf } from "../../support/engine.ts";

const model = modelOf((m) => {
  const count = m.cell("count", 0);
  for (const name of ["Timeout", "Restart", "Write1"]) m.action(name, {}, (s) => s.set(count, 1));
  m.invariant("TermGrows", (s) => s.get(count) >= 0);
});

test.each([
  [{ routine: ["Timout"] }, ["Timeout"]],
  [{ routine: ["timeout"] }, ["Timeout"]],
  [{ direct: ["TermGrow", "Restrat"] }, ["TermGrows", "Restart"]],
  [{ routine: ["Timeout"], direct: ["TermGrows", "Restart"] }, []],
  [{ routine: ["Start", "Heartbeat", "Write1", "Write2"], direct: ["CommitGrows"] }, []],
])("the notes on %j suggest %j", (lists, meant) => {
  const messages = doubtsOfListedNames(model, lists, null).map(({ message }) => message);
  expect(messages).toEqual(meant.map((name) => expect.stringContaining(`If you meant ${name},`)));
});
