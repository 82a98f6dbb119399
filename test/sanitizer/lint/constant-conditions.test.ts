/** The notes about conditions that never vary. */
import { transformSync } from "esbuild";
import { List, Map, Record } from "immutable";
import { expect, test } from "vitest";
import { constantConditions } from "../../../src/sanitizer/lint/constant-conditions.ts";
import { RUNTIME } from "../../../src/sanitizer/lint/hooks.ts";
import { ParsedModule } from "../../../src/sanitizer/lint/parsed-module.ts";
import { applyRules } from "../../../src/sanitizer/lint/rule.ts";
import * as runtime from "../../../src/sanitizer/runtime/constant-conditions.ts";
import { notesMade } from "../../support/notes.ts";

const DECLARATIONS = `
class Server extends Record({ votedFor: null, count: 0 }) { isLeader() { return false; } }
const [me, log, table] = [new Server(), List(), Map({ key: null })];
const [m, s] = [{ cell: () => ({}) }, { get: () => null }];
const leader = m.cell("leader", null);
`;

function notesOf(condition: string): string[] {
  const { code } = transformSync(`${DECLARATIONS} const result = ${condition};`);
  const module = new ParsedModule(code, []);
  module.isOwn = () => true;
  applyRules(module, [constantConditions]);
  new Function(RUNTIME, "List", "Map", "Record", module.edits.apply().text)(runtime, List, Map, Record);
  return notesMade();
}

test.each([
  ["!log.isEmpty", "uncalled:isEmpty"],
  ["!log?.isEmpty", "uncalled:isEmpty"],
  ["log.isEmpty ? 1 : 2", "uncalled:isEmpty"],
  ["!(me.count === 0 && log.isEmpty)", "uncalled:isEmpty"],
  ["[log].every((one) => one.isEmpty)", "uncalled:isEmpty"],
  ["[log].some((one) => { return one.isEmpty; })", "uncalled:isEmpty"],
  ["log.last !== undefined", "uncalled:last"],
  ["!me.isLeader", "uncalled:isLeader"],
  ["me.votedFor !== undefined", "absent:votedFor"],
  ["undefined === s.get(leader)", "absent:leader"],
  ["log.last() !== null", "absent:last"],
  ["log.find(Boolean) === null", "absent:find"],
])("%s gets the note %s", (condition, id) => {
  expect(notesOf(condition)).toEqual([id]);
});

test.each([
  "!log.isEmpty() && !me.count && !me.isLeader()",
  "log.isEmpty ? log.isEmpty() : log.length === 0",
  'typeof log.isEmpty === "function"',
  "!{ first: () => 1 }.first",
  "me.votedFor !== null || me.votedFor != undefined",
  "me.votedFor !== undefined && me.votedFor !== null",
  "me?.votedFor !== undefined",
  "table.get('key') !== undefined && table.get('other') !== null",
  "log.last() === undefined",
])("%s gets no note", (condition) => {
  expect(notesOf(condition)).toEqual([]);
});
