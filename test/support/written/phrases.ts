/**
 * Random expressions over the variables that written-spec.ts declares. Symmetric by construction: ids are compared for
 * equality, counted and put into sets, and nothing names one.
 */
import type { NetworkKind } from "../../../src/index.ts";
import type { Dice } from "./dice.ts";

/** What a spec has, as far as expressions ask. */
export interface Design {
  /** Fields of a server that are numbers from 0 to 2. */
  readonly numbers: readonly string[];
  readonly pairsWith: "nodes" | "values";
  readonly net: NetworkKind;
  /** The network on which clients send to nodes. */
  readonly requests: NetworkKind | null;
  readonly isSynced: boolean;
  readonly hasHistory: boolean;
  readonly hasFaults: boolean;
  /** How properties read the network. */
  readonly propertiesRead: "mailbox" | "unignored";
}

/** What is bound where an expression stands. */
export interface Scope {
  /** Nodes whose variables may be read and changed here: those that take the step. */
  readonly own: readonly string[];
  readonly nodes: readonly string[];
  readonly values: readonly string[];
  readonly clients: readonly string[];
  /** Expressions for a value or null. */
  readonly held: readonly string[];
  /** Whether it may look at all nodes. */
  readonly seesAll: boolean;
  readonly isProperty: boolean;
}

export const isFifo = (kind: NetworkKind): boolean => kind.startsWith("fifo");

/** Ways to read a server: by a field, and as a whole. */
function looks(dice: Dice, { numbers }: Design, me: string): string[] {
  const field = dice.one(numbers);
  return [
    `${me}.${field}`,
    `${me}.get("${field}")`,
    `${me}.toObject().${field}`,
    `${me}.withMutations((all) => all.set("phase", 1)).term`,
    `Number(${me}.equals(Server()))`,
    `Number(same(${me}.set("${field}", 1), ${me}))`,
    `Number(${me} === Server() || same(${me}, Server()))`,
    `Number(${me}.hashCode() === Server().hashCode())`,
    `(({ phase, ...rest }) => phase + rest.term)(${me}.toObject())`,
  ];
}

/** A small number that the state tells. */
export function amount(dice: Dice, design: Design, scope: Scope): string {
  const all = ["s.get(cell)", "s.get(cell)", "1 - s.left(few)"];
  if (scope.seesAll) all.push(`nodes.count((x) => s.get(server, x).phase === ${1 + dice.below(2)})`);
  if (scope.isProperty && design.hasHistory) all.push("s.get(history).size", "s.get(history).size");
  if (scope.clients.length > 0) all.push(`s.get(served, ${dice.one(scope.clients)})`);
  if (scope.own.length > 0) {
    const i = dice.one(scope.own);
    const me = `s.get(server, ${i})`;
    const fields = [dice.one(design.numbers), dice.one(design.numbers), "term", "seen.size"];
    all.push(...fields.map((field) => `${me}.${field}`), dice.one(looks(dice, design, me)));
    const others = scope[design.pairsWith];
    if (others.length > 0) all.push(`s.get(pair, ${i}, ${dice.one(others)})`);
  }
  return dice.one(all);
}

/** Something that is true or false; mostly false at first. */
export function test(dice: Dice, design: Design, scope: Scope): string {
  const compared = `${amount(dice, design, scope)} ${dice.one(["=== 1", "=== 2", "> 0", "> 1"])}`;
  const { own, nodes } = scope;
  const all: string[] = [];
  if (scope.seesAll)
    all.push(
      "!nodes.every((x) => s.get(server, x).seen.isEmpty())",
      `nodes.some((x) => s.get(pointer) === x && s.get(server, x).phase === ${dice.below(3)})`,
    );
  if (own.length > 0) {
    const i = dice.one(own);
    const j = dice.one(nodes);
    all.push(
      `s.get(server, ${i}).ref === ${j}`,
      `s.get(server, ${i}).seen.has(${j})`,
      `s.get(pointer) === ${i}`,
      `s.get(server, ${i}).held === ${dice.one(scope.held)}`,
    );
    // A property that reads the mailbox switches m.ignore off. One that reads the unignored messages leaves it on.
    const read = scope.isProperty ? design.propertiesRead : "mailbox";
    if (scope.isProperty || dice.chance(1, 4)) all.push(`!s.${read}(net, ${i}).isEmpty()`);
    if (own.length > 1) all.push(`is(s.get(server, ${own[0]}), s.get(server, ${own[1]}))`);
    if (design.hasFaults) all.push(`environment.isDown(s, ${i})`, `environment.isCut(s, ${j}, ${i})`);
  }
  const found = all.length === 0 || dice.chance(1, 2) ? compared : dice.one(all);
  return dice.chance(1, 5) ? `!(${found})` : found;
}

function changeOfServer(dice: Dice, { numbers }: Design, { own, nodes, held }: Scope): string {
  const n = dice.below(3);
  const j = dice.one(nodes);
  const field = dice.one(numbers);
  const change = dice.one([
    `me.set("${field}", ${n})`,
    `me.merge({ phase: ${n}, ref: ${j} })`,
    `me.setIn(["phase"], ${n})`,
    `me.withMutations((all) => all.set("phase", ${n}).set("ref", null))`,
    `Server({ ...me.toObject(), phase: ${n} })`,
    `me.update("${field}", (n) => (n + 1) % 3)`,
    `me.set("term", Math.min(2, me.term + 1))`,
    `me.set("held", ${dice.one(held)})`,
    `me.update("seen", (all) => all.add(${j}))`,
  ]);
  return `s.update(server, ${dice.one(own)}, (me) => ${change})`;
}

function message(dice: Dice, { own, nodes, held }: Scope): string {
  const from = dice.one(own);
  const type = dice.one(["A", "B"]);
  const send = `s.spend(sends).${dice.one(["send", "send", "sendOnce", "sendIfNew"])}`;
  const to = (name: string): string =>
    `{ type: "${type}", from: ${from}, to: ${name}, term: s.get(server, ${from}).term, held: ${dice.one(held)} }`;
  return dice.chance(1, 2)
    ? `${send}(net, nodes.others(${from}).map((x) => (${to("x")})))`
    : `${send}(net, ${to(dice.one(nodes))})`;
}

/** Changes of what belongs to no node, or to a client. */
function elsewhere(dice: Dice, design: Design, scope: Scope): string[] {
  const n = dice.below(3);
  const all = [`s.set(cell, ${n})`, `s.apply(turn, ${1 + dice.below(2)})`, "s.spend(few)", "s.asFault()"];
  if (scope.clients.length > 0) {
    const c = dice.one(scope.clients);
    all.push(`s.apply(serve, ${c}, 1)`);
    if (design.requests !== null && scope.nodes.length > 0) {
      const request = `s.spend(sends).send(requests, { type: "Request", from: ${c}, to: ${dice.one(scope.nodes)}, n: ${n} })`;
      all.push(request, request, request);
    }
  }
  return all;
}

/** The state after a change. */
export function effect(dice: Dice, design: Design, scope: Scope): string {
  const free = elsewhere(dice, design, scope);
  if (scope.own.length === 0) return dice.one(free);
  const i = dice.one(scope.own);
  const j = dice.one(scope.nodes);
  const n = dice.below(3);
  free.push(`s.set(pointer, ${i})`, `s.apply(raise, ${i}, ${n})`, `s.clear(net, ${i})`);
  free.push(isFifo(design.net) ? `s.disconnect(net, ${i}, ${j})` : `s.clear(net, ${i}, ${j})`);
  if (design.hasHistory) free.push(`s.record(history, value({ i: ${i}, n: ${n} }))`);
  if (design.isSynced) free.push(`s.sync(server, ${i})`, `s.sync(server, ${i})`);
  const others = scope[design.pairsWith];
  if (others.length > 0)
    free.push(
      `s.set(pair, ${i}, ${dice.one(others)}, ${n})`,
      `s.update(pair, ${i}, ${dice.one(others)}, (n) => (n + 1) % 3)`,
    );
  return dice.one([changeOfServer(dice, design, scope), message(dice, scope), dice.one(free)]);
}
