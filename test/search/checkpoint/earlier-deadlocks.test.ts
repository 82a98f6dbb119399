/** A checkpoint of a release that accepted more stuck states continues, and its expanded states are judged again. */
import { describe, expect, test } from "vitest";
import type { StoredSearch } from "../../../src/search/checkpoint/checkpoint.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import { type Explored, explore, modelOf } from "../../support/engine.ts";
import { resumed, resumedOnDisk } from "../../support/resumption.ts";

/** Counts to 12, and may stop at 2 or 3. None of the former counters shows these two stuck states. */
function stopping(doesRetryMatter: boolean): Model {
  return modelOf((m) => {
    const [count, isStopped] = [m.cell<number>("count", 0), m.cell<boolean>("isStopped", false)];
    const retries = m.budget("retries", 0);
    m.action("Count", (s) => !s.get(isStopped) && s.get(count) < 12 && s.update(count, (n) => n + 1));
    m.action("Stop", (s) => [2, 3].includes(s.get(count)) && s.set(isStopped, true));
    m.action("Retry", (s) => s.spend(retries).set(isStopped, !doesRetryMatter && s.get(isStopped)));
    m.final("Done", (s) => s.get(count) === 12);
  });
}

function asFormer({ counted: { excused: _, ...counted }, ...search }: StoredSearch): StoredSearch {
  return { ...search, counted: { ...counted, faultTerminal: 0, idle: 0 } };
}

const FORMER = { depthMax: 8, deadlock: false };

describe.each<[string, (model: Model) => Explored]>([
  ["in memory", (model) => resumed(model, {}, FORMER, asFormer)],
  ["on disk", (model) => resumedOnDisk(model, {}, 3, { ...FORMER, changed: asFormer })],
])("a search %s", (_, resume) => {
  test("finds the first deadlock, with a shortest trace", () => {
    const { violations } = resume(stopping(false));
    expect(violations).toMatchObject([{ kind: "deadlock", trace: { length: 4 } }]);
    expect(violations).toEqual(explore(stopping(false)).violations);
  });

  test("counts the states that a bound excuses", () => {
    expect(resume(stopping(true))).toMatchObject({ violations: [], distinct: 15, excused: 2 });
  });
});
