/** The test of a check's shortcuts switches one off, and the user may have switched off another. Neither may cause a failure. */
import { expect, test } from "vitest";
import { REDUCTIONS } from "../../specs/raft/reductions.ts";
import raft from "../../specs/raft.ts";
import zab from "../../specs/zab.ts";
import type { Spec } from "../../src/spec/define-spec.ts";
import { withShortcutsOff } from "../../src/spec/shortcuts/switch.ts";
import { explore } from "../support/engine.ts";

const pairsOf = (names: readonly string[]) =>
  names.flatMap((one, at) => names.slice(at + 1).map((other) => [one, other]));

function violatedWithout(spec: Spec, values: Record<string, number>, off: string[]): string[] {
  const model = spec.instantiate(spec.resolve(withShortcutsOff(values, off)));
  expect([...model.shortcutsOff]).toEqual(expect.arrayContaining(off));
  return explore(model, { audit: false }).violations.map(({ property }) => property);
}

test.each(pairsOf([...REDUCTIONS, "vote refusals"]))("Raft holds without %s and %s", (...off) => {
  expect(violatedWithout(raft as unknown as Spec, { nodes: 2, requests: 1 }, off)).toEqual([]);
});

test.each(pairsOf(["forgetting", "joining", "payload", "idle restarts"]))(
  "Zab holds without %s and %s",
  (...off) => {
    expect(violatedWithout(zab as unknown as Spec, { nodes: 2, restart: 1 }, off)).toEqual([]);
  },
);
