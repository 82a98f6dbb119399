/** Results that a spec throws away, in a spec that is bundled and searched as the command does. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { type BundledSpec, bundledText } from "../../support/engine.ts";

const STATE = "creates a new state and discards it";
const COLLECTION = "updates a collection or record and discards the result";

/** Each statement is part of an action that counts `n` up to 100. The second column is a part of the refusal, or null. */
const FORMS: readonly (readonly [statement: string, refusal: string | null])[] = [
  ["s.set(y, 1);", STATE],
  ["mark(s);", STATE],
  ["assign(s);", STATE],
  ["((t) => { const next = mark(t); return next.get(y) > 5 ? next.set(y, 0) : next; })(s);", STATE],
  ["((t) => (t = mark(t)))(s);", STATE],
  ["((e, all) => all.push(e))((() => { checked(n); return n; })(), log);", COLLECTION],
  ["(() => { checked(n); return { append: (all) => all.push(1) }; })().append(log);", COLLECTION],
  ["const tail = log.slice(1);", null],
  ["n >= 0 && s.set(y, 1);", STATE],
  ["if (n >= 0 && s.set(y, 1) && n < 0) return;", STATE],
  ["s = s.set(y, 1) && s.set(y, 0);", STATE],
  ["s = n >= 0 && s.set(y, 0);", null],
  ["const step = (t) => n >= 0 && mark(t); s = step(s) && s;", STATE],
  ["const seen = new Map(); checked(seen.set(1, 1) && seen.size);", null],
  ["n < 0 ? null : mark(s);", STATE],
  ["const next = s.set(y, 1);", STATE],
  ["let next = s; next = next.set(y, 1);", STATE],
  ["nodes.map(() => s.set(y, 1));", STATE],
  ["nodes.reduce((next) => next.set(y, 1), s);", STATE],
  ["[1].forEach(() => { return s.set(y, 1); });", STATE],
  ["const each = () => s.set(y, 1); [1].forEach(each);", STATE],
  ["const reset = mark(s); if (n === 100) return reset; if (n === 97) s.set(y, 1);", STATE],
  ["checked((() => { try { bump(me); return true; } catch { return false; } })());", null],
  ["checked(((t) => { try { mark(t); } catch { return false; } return true; })(s));", null],
  ["try { bump(me); bump(me); } catch { return checked(me); } checked(bump(me));", null],
  ["try { [me].forEach(bump); } catch { return; }", null],
  ["try { bump(me); } finally { checked(n); }", COLLECTION],
  ["try { bump(me); } catch { return; } s = s.set(y, me.term);", COLLECTION],
  ["try { mark(s); } catch { return; }", STATE],
  ["try { log.push(1); } catch { return; }", COLLECTION],
  ["log.push(1);", COLLECTION],
  ["log.splice(1);", COLLECTION],
  ["log.sort();", COLLECTION],
  ["n >= 0 && log.pop();", COLLECTION],
  ["[1].forEach((e) => log.push(e));", COLLECTION],
  ["log.withMutations((all) => all.push(1));", COLLECTION],
  ["const box = { log }; box?.log.push(1);", COLLECTION],
  ["List([{ log }]).get(0)?.log.push(1);", COLLECTION],
  ["List([{ log }]).get(0)?.log.pop();", COLLECTION],
  ["const add = (e) => log.push(e); add(1);", COLLECTION],
  ["const add = (e) => (e > 5 ? log : log.push(e)); add(1);", COLLECTION],
  ["const add = (one, e) => { const next = one.log.push(e); return next; }; add({ log }, 1);", COLLECTION],
  ["const Logs = { add: (all, e) => all.push(e) }; Logs.add(log, 1);", COLLECTION],
  ["[me].forEach(bump);", COLLECTION],
  ["bump(...[me]);", COLLECTION],
  ["log.skipLast(1);", COLLECTION],
  ["const safe = () => { try { checked(n.a.b); } catch {} }; ((_, t) => t)(safe(), mark(s));", STATE],
  ["const tx = { log }; const add = () => { tx.log = tx.log.push(1); return tx.log; }; add(log);", null],
  ["const add = (all) => all.push(1); log.withMutations((all) => { add(all); }).size.toString();", null],
  ["const add = (all) => all.push(1); checked(add(log));", null],
  ["const all = [[me]]; all.at(0)?.pop();", null],
  [
    "let reads = 0; const own = { get p() { reads++; return { a: [] }; } }; own.p?.a.push(1); assert(reads === 1, 'once');",
    null,
  ],
  ["((t) => { for (const _ of [1, 2]) t = mark(t); })(s);", STATE],
  ["let t = s; [1, 2].forEach(() => { t = mark(t); });", STATE],
  ["let t = mark(s); t = s.set(y, 0); s = t;", STATE],
  ["let t = s; t = mark(s); t = s.set(y, 0); s = t;", STATE],
  ["[s].map(mark);", STATE],
  ["let t = mark(s); t = t.set(y, 0); s = t;", null],
  ["let t = mark(s); if (n >= 0) t = s.set(y, 0); s = t;", STATE],
  ["let t = s; for (const k of [1, 0]) t = s.set(y, k); s = t;", STATE],
  ["if (s.set(y, 0)) s = s.set(y, 0);", null],
  [
    "const old = s.get(server).set('term', 1), t = s.set(server, old); s = n > 100 ? t : s.set(server, old.set('votes', 1)).set(server, me);",
    null,
  ],
  [
    "const t = s.set(server, bump(s.get(server))); s = n > 100 ? t : s.update(server, (old) => old.set('votes', 1));",
    STATE,
  ],
  ["const t = mark(s); if (n > 100) return t;", STATE],
  ["const t = mark(s); if (n > 100) return t; void t;", null],
  ["const t = mark(s); if (t.get(y) > 1) return t;", null],
  ["const t = s.set(x, n + 1); if (n === 100) return; return t;", null],
  ["return [1, 2].map((k) => { const t = s.set(x, n + k); if (n + k <= 100) return t; });", null],
  ["let all = log; all = all.push(1);", COLLECTION],
  ["let all = log; for (const e of [1, 2]) all = all.push(e);", COLLECTION],
  ["let t = s; for (const _ of [1, 2]) t = t.set(y, 0); s = t;", null],
  ["let t = s; if (n % 2) t = t.set(y, 0); else t = s.set(y, 0); if (n > 100) return; s = t;", null],
  ["let t; if (n % 2) t = s.set(y, 0); else t = s.set(y, 0); if (n === 100) return; s = t;", null],
  ["const stack = [me]; const pop = () => stack.pop(); pop();", null],
  ["let all = me; const edit = (f) => { const next = f(all); all = next; return next; }; edit(bump);", null],
  ["const add = (t) => { t.me = bump(t.me); return t.me; }; add({ me });", null],
  [
    "const all = []; const add = () => { const next = log.push(1); all.push(next); return next; }; add();",
    null,
  ],
  ["const drop = () => log.pop(); drop();", COLLECTION],
  ["const add = () => { let all = log; all = all.push(1); return all; }; add();", COLLECTION],
  [
    "const add = () => { const all = log.push(1); assert(all.size < 9, 'small'); return all; }; add();",
    COLLECTION,
  ],
  ["const add = (e) => e > 0 && log.push(e); add(1);", COLLECTION],
  ["const all = List([List([7])]); const find = (at) => all.get(at); List([0]).forEach(find);", null],
  ["bump(me);", COLLECTION],
  ["append(log);", COLLECTION],
  ["bump([me][0]);", COLLECTION],
  ["const next = me.set('term', 1);", COLLECTION],
  ["log.withMutations((all) => { all.reverse(); }).size.toString();", COLLECTION],
  ["let next = s; const put = () => (next = mark(next)); put(); [1].forEach(put); s = next;", null],
  ["let all = log; const add = (more) => (all = all.concat(more)); add(log);", null],
  ["const tried = [mark(s)]; tried.pop();", STATE],
  ["checked(mark(s));", STATE],
  ["((queue) => { const a = queue.first(); queue = queue.shift(); return a; })(log);", null],
  ["const own = { table: { remove: () => log } }; own?.table.remove(1);", null],
  ["changed(entry, { term: 2 });", COLLECTION],
  ["let next = s; const add = () => (next = mark(next)); add(); s = next;", null],
  [
    "let next = s; for (const _ of [1, 2]) { if (next.get(y) > 1) return; next = mark(next); } s = next;",
    null,
  ],
  ["const next = mark(s); checked(next.get(y));", null],
  ["checked(me); first(List([log])); void bump(me);", null],
  [
    "const all = [[log], [log]]; let k = 0; all[k++].pop(); assert(k === 1 && all[1].length === 1, 'once');",
    null,
  ],
  ["const all = [log]; all.push(log.update(0, (e) => { all.pop(); return e; })); all.pop();", null],
  ["const none = null; none?.log.push(1); none?.push(1);", null],
  ["assert(log.withMutations((all) => { all.push(1); }).size === 3, 'pushed');", null],
  ["assert(log.forEach((e) => checked(e > 5)) === 1, 'false stops the loop');", null],
];

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundledText(`import { assert, changed, defineSpec, integer, value } from "dscheck";
import { List, Record } from "immutable";
const me = Record({ term: 0, votes: 0 }, "Server")(), log = List([2, 1]), entry = value({ term: 1 });
const bump = (one) => one.set("term", 1), checked = (one) => one, first = (all) => all.first().size;
function append(all) { all = all.push(1); }
export default defineSpec({ name: "forms", parameters: { form: integer({ default: 0, meaning: "form" }) }, model(m, p) {
  const nodes = m.scalarset("node", 2), x = m.cell("x", 0), y = m.cell("y", 0), server = m.cell("server", me);
  const mark = (s) => s.set(y, 1);
  function assign(s) { s = s.set(y, 1); }
  const forms = [
${FORMS.map(([statement]) => `(s, n) => { ${statement} return s.set(x, Math.min(n + 1, 100)); },`).join("\n")}
  ];
  m.action("Count", (s) => forms[p.form](s, s.get(x)));
} });`);
});
afterAll(() => spec.dispose());

test.each(FORMS.map(([statement, refusal], form) => ({ statement, refusal, form })))(
  "$statement",
  { tags: "costly" },
  async ({ refusal, form }) => {
    const { failure, violations, states } = await spec.search({ deadlock: false }, { form });
    if (refusal === null) expect([failure, violations, states.distinct]).toEqual([null, [], 101]);
    else expect(failure?.message).toContain(refusal);
  },
);
