/** The advice on how to accept a doubt. */
import { expect, test } from "vitest";
import { acceptingInWords, type ReportedDoubt } from "../../src/report/doubts.ts";

function adviceFor(file: string): string | null {
  const note: ReportedDoubt = {
    id: "configuration:Small",
    kind: "configuration",
    name: "Small",
    message: "PROPERTY Small is a state predicate",
    location: { file, line: 7, column: 1 },
    fails: true,
  };
  return acceptingInWords({ notes: [note] });
}

test.each(["M.tla", "M.cfg"])(
  "a doubt in %s is accepted by an option, since TLA+ has no m.accept",
  (file) => {
    expect(adviceFor(file)).toBe(
      'To accept a doubt that is no mistake, give its id, "configuration:Small", to --allow-note.',
    );
  },
);

test("a doubt in TypeScript is accepted in the spec", () => {
  expect(adviceFor("my.ts")).toContain('m.accept("configuration:Small", "the reason")');
});
