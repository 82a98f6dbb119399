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
  expect(error).toMatch(/^2:\d+ .* is not supported( here)?[;,] /);
  expect(error).toContain(message);
  expect(value(otherwise)).not.toBe(ofTlc);
});

test("a definition that is a TLCSet evaluates the arguments of TLCSet, and not its own", () => {
  const above = 'Fails == TLCSet(1, Assert(FALSE, "met")) Log(e) == TLCSet(1, 0)';
  const program = programOf(`---- MODULE M ---- EXTENDS Integers, TLC\n${above}\n====`);
  const value = (text: string) => program.constant(program.expression({ file: "input", text }));
  expect(() => value("Fails")).toThrow("met");
  expect(value("Log(1 \\div 0)")).toBe(true);
});
