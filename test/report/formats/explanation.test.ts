/** Every report that describes a violation has the text of the option `explain`. */
import { expect, test } from "vitest";
import { REPORT_KINDS, reportFiles } from "../../../src/report/formats/kinds.ts";
import { reportInput, result, step, violation } from "../results.ts";

const explanation = "the voter refuses";
const input = reportInput(
  result({
    verdict: "violated",
    properties: [{ name: "ElectionSafety", kind: "invariant", verdict: "violated" }],
    violations: [violation({ explanation, trace: [step(0, null, { on: false })] })],
  }),
);

test.each(["text", "json", "junit", "sarif", "github", "markdown", "mermaid"])(
  "%s has the explanation",
  async (kind) => {
    const [{ text }] = await reportFiles(REPORT_KINDS[kind], "report", input);
    expect(text).toContain(explanation);
  },
);
