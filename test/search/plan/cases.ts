/** Small checks whose first search cannot give the verdict. */
import { readFileSync } from "node:fs";
import type { CheckOptions } from "../../support/check.ts";

export interface Case {
  readonly name: string;
  readonly text: string;
  /** Set for a spec in TLA+. */
  readonly cfg?: string;
  readonly options?: CheckOptions;
}

const fixture = (name: string): string =>
  readFileSync(new URL(`../../fixtures/${name}.ts`, import.meta.url), "utf8");

/** A lease with terms and two nodes. `more` has further declarations. */
const lease = (more = ""): string =>
  fixture("last-won")
    .replace('"node", 4', '"node", 2')
    .replace(
      /m\.invariant\("NotAllLead".*/,
      `m.invariant("Known", { i: nodes }, (s, { i }) => s.get(server, i).role !== "odd");\n${more}`,
    );

const tiny = (body: string): string => `import { defineSpec } from "dscheck";
import { Record, Set } from "immutable";
export default defineSpec({ name: "tiny", parameters: {}, model(m) { ${body} } });`;

const subsets = (more = ""): string =>
  tiny(`const nodes = m.orderedIds("node", 9);
    const seen = m.cell("seen", Set());
    m.action("See", { i: nodes }, (s, { i }) => s.update(seen, (all) => all.add(i)));
    m.invariant("Few", (s) => s.get(seen).size < 12);
    ${more}`);

const counter = (more: string): string =>
  tiny(`const nodes = m.scalarset("node", 1);
    const count = m.perNode("count", nodes, 0);
    const other = m.perNode("other", nodes, Record({ field: 0 })());
    const step = m.reduces("odd values", true) ? 2 : 1;
    m.action("Add", { i: nodes }, (s, { i }) => s.set(count, i, (s.get(count, i) + step) % 6));
    m.invariant("NotThree", { i: nodes }, (s, { i }) => s.get(count, i) !== 3);
    ${more}`);

const ANY = { set: { terms: "any" } };
const OFFERS = fixture("stale-offers");
const READS_NETWORK =
  'm.action("Wait", { i: nodes, j: nodes }, (s, { i, j }) => s.mailbox(net, i, j).size > 5 && s);';
const STALE_EFFECT = `m.receive("Late", net, "Ask", (s, { to, term }) =>
  term < s.get(server, to).term && s.update(server, to, (me) => me.set("role", "follower")));`;
const HEARTBEAT = `m.action("Beat", { i: nodes, j: nodes }, (s, { i, j }) =>
  i !== j && s.get(server, i).role === "leader" && s.send(net, { type: "Ask", from: i, to: j, term: s.get(server, i).term }));`;
const ON_BEAT = 'm.receive("OnBeat", net, "Beat", (s) => s);';
const SECOND_GRANT = `m.receive("Again", net, "Grant", (s, { to, term }) =>
  term === s.get(server, to).term && s.get(server, to).role === "leader" && s.update(server, to, (me) => me.set("role", "odd")));`;

export const CASES: readonly Case[] = [
  { name: "a Set has many values", text: subsets() },
  {
    name: "a spec with a large Set breaks a rule",
    text: subsets('m.action("Store", (s) => s.get(seen).size === 7 && s.set(seen, [1]));'),
  },
  {
    name: "a property reads a network with m.ignore",
    text: OFFERS.replace(
      "m.invariant(",
      'm.invariant("Few", { i: nodes }, (s, { i }) => s.mailbox(net, i).size < 5); $&',
    ),
    options: { set: { handler: "ignores" } },
  },
  { name: "a false m.ignore hides a violation", text: OFFERS },
  { name: "a false m.ignore hides nothing", text: OFFERS, options: { set: { allowed: 9 } } },
  { name: "a false m.ignore with --reduce", text: OFFERS, options: { reduce: true } },
  { name: "a false m.ignore with --skip-idle", text: OFFERS, options: { skipIdle: true } },
  {
    name: "a false m.ignore with --simulate",
    text: OFFERS,
    options: { simulate: true, seed: 1, maxStates: 500 },
  },
  { name: "m.ignore learns its test", text: fixture("learned-ignore"), options: { set: { form: "chain" } } },
  {
    name: "SYMMETRY is false",
    text: "---- MODULE spec ----\nEXTENDS TLC\nCONSTANT N\nVARIABLE x\nInit == x \\in N\nNext == x' = CHOOSE n \\in N : TRUE\nInv == x \\in N\nSym == Permutations(N)\n====\n",
    cfg: "CONSTANT N = {a, b}\nINIT Init\nNEXT Next\nINVARIANT Inv\nSYMMETRY Sym\n",
  },
  {
    name: "an action reads the network with --skip-idle",
    text: lease(READS_NETWORK),
    options: { skipIdle: true },
  },
  { name: "--reduce without nodes", text: subsets().replace("9", "2"), options: { reduce: true } },
  { name: "a stale message has an effect", text: lease(STALE_EFFECT), options: { reduce: true } },
  { name: "any number of terms", text: lease(), options: ANY },
  { name: "any number of terms, and a stale message has an effect", text: lease(STALE_EFFECT), options: ANY },
  {
    name: "any number of terms, and a node adds 2",
    text: lease().replace("me.term + 1", "me.term + 2"),
    options: ANY,
  },
  {
    name: "any number of terms, and one term is special",
    text: lease().replace("return me.term === term &&", "if (term === 5) return s; $&"),
    options: ANY,
  },
  { name: "any number of terms, and heartbeats pile up", text: lease(HEARTBEAT), options: ANY },
  {
    name: "any number of terms, and only an added behaviour fails",
    text: lease(HEARTBEAT.replace("Ask", "Beat") + ON_BEAT + SECOND_GRANT).replace('"bag"', '"set"'),
    options: ANY,
  },
  { name: "a shortcut hides a violation", text: counter("") },
  {
    name: "a shortcut hides a violation from --simulate",
    text: counter(""),
    options: { simulate: true, seed: 1, maxStates: 500 },
  },
  {
    name: "a property reads what a shortcut changes",
    text: counter('m.hides("odd values", other, ["field"], ["NotThree"]);'),
  },
];
