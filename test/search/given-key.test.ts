/** A key of --repeat may come from another spec or version. */
import { expect, test } from "vitest";
import { type GuideKey, parseKeys } from "../../src/check/options/repeat-keys.ts";
import { defineSpec } from "../../src/index.ts";
import { guidedStates } from "../../src/search/walks/guide.ts";
import { takeObservations } from "../../src/spec/notes.ts";

const spec = defineSpec({
  name: "two-steps",
  model(m) {
    const at = m.cell("at", 0);
    m.action("Next", {}, (s) => s.get(at) < 2 && s.update(at, (n) => n + 1));
  },
});

function notesOf(key: GuideKey): string[] {
  takeObservations();
  guidedStates(spec.instantiate({}), { name: "guided", ...key, seed: 1, known: [] }, 2 ** 28);
  return takeObservations().flatMap((one) => (one.type === "note" ? one.note.message : []));
}

const given = (text: string) => parseKeys(text)![0] as GuideKey;

test.each([
  ["w0.0.0.0", "step 3 of 3"],
  ["k0.7.0", "step 1 of 2"],
  ["w1.0", "its initial state"],
])("a note says that %s does not fit at %s", (key, place) => {
  expect(notesOf(given(key))).toEqual([expect.stringContaining(`does not fit this spec at ${place}`)]);
});

test("a key that fits, and a guide of the simulation itself, get no note", () => {
  expect(notesOf(given("w0.0.0"))).toEqual([]);
  expect(notesOf({ guide: "0.7", keepsIgnored: false })).toEqual([]);
});
