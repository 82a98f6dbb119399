/** A seeded bug that changes nothing would tell a user that no property needs the rule that it breaks. */
import { describe, expect, test } from "vitest";
import { takeObservations } from "../../src/spec/doubts.ts";
import { firstFailure } from "../nightly/comparison.ts";
import { CLIENTS, RAFT } from "../nightly/raft.ts";

describe.each([RAFT, CLIENTS])("$spec.name", ({ spec, bugs }) => {
  test("every seeded bug that it offers is tried here", () => {
    expect(spec.parameters.bug).toMatchObject({ choices: ["none", ...Object.keys(bugs)] });
  });

  test.each(Object.entries(bugs))(
    "bug=%s violates a property, with %j",
    { tags: "costly" },
    (bug, values) => {
      takeObservations();
      const { notesIfUnused } = spec.instantiate(spec.resolve({ ...values, bug }));
      expect(firstFailure(spec, { ...values, bug })).not.toBeNull();
      // The rule that causes the failure must not be called behind the back of its note.
      const used = takeObservations().filter(({ type }) => type === "used");
      expect(used.length > 0).toBe(notesIfUnused.length > 0);
    },
  );
});
