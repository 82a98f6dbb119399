/**
 * Generated variants of Raft have the same verdicts with the reductions as with `unreduced=all`. If one does not,
 * dscheck's test of the shortcuts must find its failure.
 *
 * A run takes a share of the variants, for 15 to 30 minutes. The share depends on the date, so that nine nights cover all
 * variants. DSCHECK_SHARE=N selects the share, and DSCHECK_SHARE=all takes all variants, for about an hour.
 * `-t` selects variants by their names: `npm run test:nightly -- raft-variants -t "two-leaders isQuorum"`.
 */
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { DocumentProject } from "../docs/document-project.ts";
import { rulesOf, type Variant, variantsOf } from "../support/raft-variants/generate.ts";
import { compare, hidingShortcuts } from "../support/raft-variants/search.ts";
import { SETTINGS } from "../support/raft-variants/settings.ts";

const DAY_MS = 86_400_000;
const share = process.env.DSCHECK_SHARE ?? String(Math.floor(Date.now() / DAY_MS));
if (!/^(all|\d+)$/.test(share)) throw new Error(`DSCHECK_SHARE is ${share}; give a number, or all`);

/** Every share has the first variant of each rule. */
const shareOf = (variants: readonly Variant[], step: number): Variant[] =>
  variants.filter(
    ({ rule }, at) =>
      share === "all" || at % step === Number(share) % step || variants[at - 1]?.rule !== rule,
  );

const generated = SETTINGS.map((setting) => ({ ...setting, variants: variantsOf(setting) }));
const outcomes = { same: 0, open: 0, refused: 0, differs: 0 };

afterAll(() => console.log(`share ${share}:`, outcomes));

test("some variant replaces each rule of the core and the modules that a search calls", () => {
  const replaced = new Set(generated.flatMap(({ variants }) => variants.map(({ rule }) => rule)));
  const rules = new Set(SETTINGS.flatMap(({ values }) => Object.keys(rulesOf(values))));
  // No search calls `simulatedPreVote`: it only explains a finished trace.
  expect([...rules].filter((rule) => !replaced.has(rule))).toEqual(["simulatedPreVote"]);
});

for (const { name, values, variants, step } of generated)
  describe(name, () => {
    for (const variant of shareOf(variants, step))
      test(variant.name, () => {
        const compared = compare(variant.replace, values);
        outcomes[compared.outcome]++;
        expect(compared.outcome === "differs" ? compared.invented : []).toEqual([]);
        if (compared.outcome === "differs")
          expect(hidingShortcuts(variant.replace, values), JSON.stringify(compared)).not.toEqual([]);
      });
  });

// An open or refused variant passes its own test, although no verdicts were compared.
test("the verdicts of most variants were compared", () => {
  expect(outcomes.same, JSON.stringify(outcomes)).toBeGreaterThan(2 * (outcomes.open + outcomes.refused));
});

const LONGEST_LOG = `import { flag } from "dscheck";
import { defineRaft } from "dscheck/specs/raft/define.ts";

export default defineRaft({
  name: "longest-log",
  parameters: { fixed: flag({ default: false, meaning: "compare the last terms first" }) },
  change: ({ fixed }) => ({
    rules: (old) => ({ isUpToDate: fixed ? old.isUpToDate : (_term, index, mine) => index >= mine.size }),
  }),
});
`;

test("the repair of a variant holds with four servers and any number of restarts", () => {
  const project = new DocumentProject("");
  onTestFinished(() => project.remove());
  project.write("longest-log.ts", LONGEST_LOG);
  const bounds = "--nodes 4 --set maxElections=3 --set requests=2 --faults restart=any";
  const command = `longest-log.ts ${bounds} --set fixed=true --reduce --only guarantees`;
  expect(project.check(command.split(" "))).toMatchObject({
    exitCode: 0,
    reduce: { rounds: { applied: true } },
  });
});
