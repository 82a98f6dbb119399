/** Spark repeats a task whose executor is lost. Two partitions may then read different attempts of that task. */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

/** Runs the tasks without Spark or Node.js. The argument has the failure of the attempt that each partition reads. */
const LEVEL = `
import json, sys, types
import expanding
summaries = {}
for partition, failure in enumerate(json.loads(sys.argv[1])):
    def answers(search, task, given):
        assert list(given) == []
        yield {"done": {"failure": failure}}, b""
    expanding._answers = answers
    rows = [row for row in expanding.expand("", [], {}, 2) if row[0] == partition]
    list(expanding.merge("", partition, rows, types.SimpleNamespace(add=summaries.update)))
print(json.dumps(expanding.totals(summaries, 2)["counted"]))
`;

test.each([
  [[null, null], '[{"failure": null}]'],
  [["memory", "memory"], '[{"failure": "memory"}]'],
  [["memory", null], '[{"failure": "memory"}]'],
  [[null, "memory"], "RuntimeError: one attempt of a repeated task failed"],
])("attempts with the failures %j give %s", (failures, printed) => {
  const { stdout, stderr } = spawnSync("python3", ["-B", "-c", LEVEL, JSON.stringify(failures)], {
    cwd: fileURLToPath(new URL("../../../src/spark", import.meta.url)),
    encoding: "utf8",
  });
  expect(stdout + stderr).toContain(printed);
});
