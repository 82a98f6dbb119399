/** Where TLC's value depends on how it works, ours is the same or is refused. */
import { expect, test } from "vitest";
import { textOf } from "../../src/tla/values/text.ts";
import { CORNERS, moduleOfCorner } from "./corners.ts";
import { errorOf, programOf, recorded } from "./support.ts";

const RECORDED = recorded("corners");

test.each(Object.entries(CORNERS))("%s", (name, one) => {
  const program = programOf(moduleOfCorner(one), one.config);
  const value = (text: string): string =>
    textOf(program.constant(program.expression({ file: "input", text })));
  const ofTlc = value(RECORDED[name]!);
  if (one.refused === undefined) return expect(value("E")).toBe(ofTlc);
  const [message, otherwise] = one.refused;
  const error = errorOf(() => value("E"));
  expect(error).toMatch(/^2:\d+ .* is not supported; /);
  expect(error).toContain(message);
  expect(value(otherwise)).not.toBe(ofTlc);
});
