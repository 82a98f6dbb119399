/** Today's public types against those of the last release, for code that reads them and for code that passes them. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { frozen } from "../../../scripts/frozen/releases.js";
import { ROOT } from "../../cli/binary.ts";
import { COMPILING_MS } from "../programs.ts";
import { breaksBetween, type Shapes } from "./compare.ts";
import { shapesOf } from "./record.mjs";

const LAST_RELEASE = "0.9.0";

/**
 * The type of a bug's record is inferred from its data. A new run combines fields in a new way, which the comparison
 * reports, although each field of `runs[i]` keeps its type. And zk-4203 has gained a model that assumes something.
 */
const NEW_DATA = [
  "dq-323.ts default.runs[].parameters.stepsDown may now be undefined",
  "et-828.ts default.runs[].parameters.requests may now be number",
  "mallory-11.ts default.runs[].isBrief may now be undefined",
  "mallory-11.ts default.runs[].properties may now be Array",
  "mallory-11.ts default.runs[].parameters.defect may now be undefined",
  "mallory-11.ts default.runs[].parameters.lostSegment may now be number",
  "zk-2247.ts default.runs[].parameters.watches may now be undefined",
  "zk-2247.ts default.runs[].parameters.pings may now be undefined",
  "zk-4203.ts default.inference may now be string",
  "zk-4203.ts default.runs[].parameters.start may now be undefined",
].map((change) => `specs/bugs/${change}`);

function recorded(release: string): Shapes {
  return JSON.parse(gunzipSync(readFileSync(frozen(release, "shapes.json.gz"))).toString());
}

test("no type of the last release has changed in a way that breaks its users", {
  tags: "costly",
  timeout: COMPILING_MS,
}, () => {
  const changes = new Set(breaksBetween(recorded(LAST_RELEASE), shapesOf(ROOT)));
  expect([...changes]).toEqual(NEW_DATA);
});

test("the comparison finds the breaks between 0.5.0 and 0.6.0", () => {
  const breaks = breaksBetween(recorded("0.5.0"), recorded("0.6.0")).join("\n");
  expect(breaks).toContain('CheckOptions.faults[] may now be "any"');
  expect(breaks).toContain("CheckConfig.vary may now be ReadonlyArray");
  expect(breaks).toContain(".fair has another last overload");
  expect(breaks).toContain(".isQuorum is no longer a callback");
  expect(breaks).toContain("CheckReport.notes[].id is required");
});

test("a return to the types of 0.5.0 would break the users of 0.6.0", () => {
  const breaks = breaksBetween(recorded("0.6.0"), recorded("0.5.0")).join("\n");
  expect(breaks).toContain('CheckOptions.faults[] no longer takes "any"');
  expect(breaks).toContain("CheckConfig.vary no longer takes ReadonlyArray");
  expect(breaks).toContain("CheckReport.notes[].id is gone");
});
