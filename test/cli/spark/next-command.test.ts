/** The command after `Next`, if a search on Spark stops at a limit. */
import { expect, test } from "vitest";
import { parseArguments } from "../../../src/check/command-line/arguments.ts";
import { continuedOnSpark } from "../../../src/cli/spark/next-command.ts";
import { result, run } from "../../report/results.ts";

function longerAfter(...words: string[]): string | null | undefined {
  const stopped = { run: run({ next: { longer: "a local search", simulate: null } }), result: result() };
  const given = parseArguments([
    "spark",
    "ring.ts",
    "--master",
    "yarn",
    "--storage",
    "kept",
    "--max-states",
    "9",
    ...words,
  ]);
  return continuedOnSpark(stopped, given).run.next?.longer;
}

test("continues the stored search without the limit", () => {
  expect(longerAfter()).toBe("npx dscheck spark ring.ts --master yarn --storage kept");
});

test("is omitted if it would print a credential", () => {
  expect(longerAfter("--conf", "spark.hadoop.fs.s3a.secret.key=x")).toBeNull();
});
