/** The pages agree with the table of offered commands. test/nightly/offered-commands.test.ts runs the whole table. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../cli/binary.ts";
import { expectOutcome, OFFERS, TRIALS, WITHOUT_SEEDED_BUGS } from "../support/offered-commands.ts";

const textOf = (page: string): string => readFileSync(join(ROOT, page), "utf8");

test.for(OFFERS)("the page of $command names the bugs that it misses, and their commands", (offer) => {
  const { pages, command, misses = [] } = offer;
  const phrases = misses.flatMap(({ bugs, called, seenBy }) => [
    seenBy,
    ...(called === undefined ? bugs.map((bug) => `\`${bug}\``) : [called]),
  ]);
  for (const page of pages) {
    const text = textOf(page).replaceAll(/\s+/g, " ");
    expect(
      [command, ...phrases].filter((phrase) => !text.includes(phrase)),
      page,
    ).toEqual([]);
  }
});

test.for([
  ["README.md", /`npx dscheck ([^`]* --nodes 5[^`]*)/g],
  ["specs/README.md", /^\|[^|]+\| `(specs\/[^`]+)`/gm],
  ["docs/protocols/RAFT.md", /^npx dscheck ([^#\n]+)/gm],
  ["docs/protocols/ZAB.md", /^npx dscheck ([^#\n]+)/gm],
] as const)("the table has every command that %s offers", ([page, offer]) => {
  const offered = [...textOf(page).matchAll(offer)].map(([, words]) => words!.trim());
  const known = [...OFFERS.map(({ command }) => command), ...WITHOUT_SEEDED_BUGS];
  expect(offered).not.toEqual([]);
  expect(offered.filter((command) => !known.includes(command))).toEqual([]);
});

test.for([
  "specs/raft.ts --nodes 5 fails with vote-granted-twice",
  "specs/raft.ts --set maxElections=3 --set requests=3 --one-model fails with log-length-alone-on-vote",
  "specs/raft.ts --faults powerLoss=1,duplication=1 --one-model fails with entries-not-synced",
  "specs/raft-modules.ts --set singleChanges=true --set changes=2 fails with concurrent-changes",
  "specs/zab.ts fails with longest-history",
  "specs/zab.ts --set requests=2 --faults restart=1 --one-model fails with longest-history",
])("%s", { tags: "costly" }, (name) => expectOutcome(TRIALS.get(name)!));
