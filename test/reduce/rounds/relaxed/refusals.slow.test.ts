/** A check for any number of rounds ends, and a refusal names the obstacle that the user must remove. */
import { expect, test } from "vitest";
import { EXIT } from "../../../../src/base/errors.ts";
import { findGrowingValue } from "../../../../src/reduce/advice/growing-value.ts";
import { SampleWalk } from "../../../../src/reduce/rounds/infer/sample-walk.ts";
import { dscheck } from "../../../cli/binary.ts";
import { acting, checked, endless } from "../renumbering/endless.ts";

const JOINS = "test/fixtures/rounds/joins.ts --set maxRound=any";

function check(words: string) {
  const { code, stdout, stderr } = dscheck([...words.split(" "), "--workers", "1"]);
  return { code, text: (stdout + stderr).replaceAll(/\s+/g, " ") };
}

test.for<[string, RegExp]>([
  [`${JOINS} --set central=true --set answers=true`, /action Start at \S+ uses latest\./],
  [`${JOINS} --set central=true`, /because action Start at \S+ uses latest\./],
  ["specs/zab.ts --set maxEpoch=any", /because network at \S+ is a fifo network\./],
  ["specs/plain/zab-star.ts --set maxEpoch=any", /because the spec has no m\.network\./],
])("%s is refused for its structure", { tags: "costly" }, ([words, reason]) => {
  const { code, text } = check(words);
  expect(text).toMatch(reason);
  expect(text).toMatch(/Sets 0 generated.* --simulate This error/);
  expect(text).not.toMatch(/steps were taken|Faults \(off|m\.rounds/);
  expect(code).toBe(EXIT.rule);
});

test("the search of sets refuses a constraint before any action runs", () => {
  let callCount = 0;
  const counting = acting("Count", (me) => ++callCount < 0 && me);
  const model = endless([counting, (m) => m.constraint("Small", () => true)]);
  expect(checked(model)).toMatch(/^Small .*is a constraint/);
  expect(callCount).toBe(0);
});

test("an unused cell is no obstacle, and a violation behind a growing log is found after 1,000 sets", {
  tags: "costly",
}, () => {
  const { code, stdout } = dscheck(`${JOINS} --continue --format json --workers 1`.split(" "));
  const { properties, reduce } = JSON.parse(stdout);
  expect(properties).toMatchObject([
    { name: "ShortLog", verdict: "violated" },
    { name: "NotNegative", verdict: "undecided" },
  ]);
  expect(reduce.sets.stored).toBeCloseTo(1000, -2);
  expect(code).toBe(EXIT.invariant);
});

test("the walks end although a value doubles with each step", { tags: "costly" }, () => {
  const model = endless([acting("Double", (me) => me.set("log", me.log.concat(me.log).push(0)))]);
  expect([...new SampleWalk(model, 1).steps(400, false)].length).toBeGreaterThan(10);
  expect(findGrowingValue(model, model.roundsDefinition!)).toBeNull();
});

test("the help explains the exit code of a refusal", () => {
  const help = dscheck(["help", "check"]).stdout.replaceAll(/\s+/g, " ");
  expect(help).toMatch(/ 78 \D*"any" number of rounds was refused/);
});
