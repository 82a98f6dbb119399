/** The bundler, the lint and the type check accept the whole language of the supported Node.js. */
import { expect, test } from "vitest";
import { dscheck } from "../cli/binary.ts";

const SPEC = "test/sanitizer/fixtures/modern.ts";

test("a spec may use recent syntax and built-ins", () => {
  const { code, stdout } = dscheck([SPEC, "--types", "error", "--workers", "1", "--format", "json"]);
  expect([code, JSON.parse(stdout)]).toMatchObject([
    0,
    { verdict: "holds", states: { distinct: 10 }, types: { mistakes: [], notChecked: null } },
  ]);
});
