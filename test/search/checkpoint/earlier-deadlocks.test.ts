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
    // Without a final state, the report keeps its count of excused states.
    m.action("Wrap", (s) => s.get(count) === 12 && s.set(count, 11));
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

test("a state that a bound before a false guard has excused in 1.0.0 is a deadlock", () => {
  const model = modelOf((m) => {
    const [count, most] = [m.cell<number>("count", 0), m.bound("most", 12)];
    m.action(
      "Count",
      (s) => s.get(count) >= 0 && s.within(most, s.get(count) + 1) && s.update(count, (n) => n + 1),
    );
    m.action("Stop", (s) => s.get(count) === 2 && s.set(count, -1));
    m.action("Retry", (s) => s.within(most, 13) && s.get(count) === 12 && s.set(count, 0));
  });
  const excusing = (search: StoredSearch) => ({ ...search, counted: { ...search.counted, excused: 1 } });
  expect(resumed(model, {}, FORMER, excusing, 19).violations).toEqual(explore(model).violations);
  expect(explore(model).violations).toMatchObject([{ kind: "deadlock", trace: { length: 4 } }]);
});
