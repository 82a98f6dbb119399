/** The plain command on a temporal property that a bound leaves undecided. */
import { expect, test } from "vitest";
import { plain, prose, rowsOf, scratch } from "./sized-spec.ts";

/** Each fair round adds an item to a list, and may read any earlier one. */
function writeRounds(goal: string) {
  scratch.write(
    "rounds.ts",
    `import { defineSpec, integer } from "dscheck";
import { List } from "immutable";
export default defineSpec({
  name: "rounds",
  parameters: { top: integer({ default: 2, meaning: "rounds" }) },
  model(m, p) {
    const top = m.bound("top", p.top);
    const rounds = m.cell("rounds", List<number>());
    const isDone = (s) => ${goal};
    m.action("Next", (s) => !isDone(s) && s.within(top, s.get(rounds).size + 1) && s.update(rounds, (all) => all.push(all.size)));
    m.action("Read", {}, { r: (s) => s.get(rounds) }, (s) => s);
    m.fair("weak", ["Next", "Read"]);
    m.final("Any", () => true);
    m.eventually("Done", isDone);
  },
});`,
  );
}

test("a higher bound decides it", () => {
  writeRounds("s.get(rounds).size === 3");
  const { code, report } = rowsOf("rounds.ts");
  expect([code, report.parameters.top, report.sizes![0].outcome]).toEqual([0, 3, "undecided"]);
});

test("with a bound that stays, the report shows the steps to it", () => {
  writeRounds("s.get(rounds).size === 3");
  const { code, stdout } = plain("rounds.ts", "--set", "top=2");
  expect(code).toBe(152);
  expect(prose(stdout)).toContain(
    "Done still waits after these steps, and top refuses a fair action. 1 Next 2 Next",
  );
});

test("the test of progress ends although the state grows", () => {
  writeRounds("s.get(rounds).size < 0");
  const { code, report } = rowsOf("rounds.ts");
  expect([code, report.violations[0].kind]).toEqual([17, "no-progress"]);
  expect(Number(/The longest had ([\d,]+) sweeps/.exec(prose(plain("rounds.ts").stdout))![1])).toBeLessThan(
    1000,
  );
});
