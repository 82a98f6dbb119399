/** The notes about comparisons that confuse null with undefined. */
import { transformSync } from "esbuild";
import { List, Map, Record } from "immutable";
import { expect, test } from "vitest";
import { absent } from "../../../src/sanitizer/lint/absent.ts";
import { RUNTIME } from "../../../src/sanitizer/lint/hooks.ts";
import { ParsedModule } from "../../../src/sanitizer/lint/parsed-module.ts";
import { applyRules } from "../../../src/sanitizer/lint/rule.ts";
import * as runtime from "../../../src/sanitizer/runtime/absent.ts";
import { notesMade } from "../../support/doubts.ts";

const DECLARATIONS = `
const Server = Record({ votedFor: null });
const [me, log, table] = [new Server(), List(), Map({ key: null })];
const [m, s] = [{ cell: () => ({}) }, { get: () => null }];
const leader = m.cell("leader", null);
`;

function notesOf(condition: string): string[] {
  const { code } = transformSync(`${DECLARATIONS} const result = ${condition};`);
  const module = new ParsedModule(code, []);
  module.isOwn = () => true;
  applyRules(module, [absent]);
  new Function(RUNTIME, "List", "Map", "Record", module.edits.apply().text)(runtime, List, Map, Record);
  return notesMade();
}

test.each([
  ["me.votedFor !== undefined", "absent:votedFor"],
  ["undefined === s.get(leader)", "absent:leader"],
  ["log.last() !== null", "absent:last"],
  ["log.find(Boolean) === null", "absent:find"],
])("%s gets the note %s", (condition, id) => {
  expect(notesOf(condition)).toEqual([id]);
});

test.each([
  "me.votedFor !== null || me.votedFor != undefined",
  "me.votedFor !== undefined && me.votedFor !== null",
  "me?.votedFor !== undefined",
  "table.get('key') !== undefined && table.get('other') !== null",
  "log.last() === undefined",
])("%s gets no note", (condition) => {
  expect(notesOf(condition)).toEqual([]);
});
