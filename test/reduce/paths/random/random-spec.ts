/** Writes small random specs with the features that the search by paths accepts. Each has many properties to choose from. */
import { Dice } from "../../../support/written/dice.ts";
import { type Data, OPTIONAL_DATA, RECORD } from "./data.ts";

const KINDS = ["bag", "set", "fifo", "fifo-no-repeat", "sent-set", "sent-bag"] as const;

/** Each feature with its chance in 24. */
const CHANCES = {
  "three nodes": 6,
  "ordered ids": 8,
  "several budgets": 10,
  "s.left": 7,
  bounds: 7,
  assertions: 5,
  "uneven starts": 6,
  "several initial states": 4,
  "initial messages": 5,
  "restarts with a budget": 4,
  "any restarts": 4,
  amnesia: 2,
  crashes: 3,
  "power losses": 2,
  "computed ranges": 4,
  loss: 4,
  duplication: 5,
  "conditional sends": 4,
  "constraints on one node": 4,
  "constraints on several nodes": 4,
  "m.ignore": 5,
  goals: 8,
  premises: 6,
} as const;

/** A spec has at most one of these. */
const FAULTS = {
  amnesia: "amnesia: 1",
  crashes: "crash: 1, restart: 1",
  "power losses": "powerLoss: 1",
  "any restarts": 'restart: "any"',
  "restarts with a budget": "restart: 1",
} as const;

const DATA_CHANCE = 6;

type DataName = keyof typeof OPTIONAL_DATA;
export type Feature = keyof typeof CHANCES | DataName | (typeof KINDS)[number] | "scalarsets";

const DATA_NAMES = Object.keys(OPTIONAL_DATA) as DataName[];
export const FEATURES = [
  ...Object.keys(CHANCES),
  ...DATA_NAMES,
  ...KINDS,
  "scalarsets",
] as readonly Feature[];

const TYPES = ["A", "B", "C"];
const INVARIANT_COUNT = 10;
const STEP_PROPERTY_COUNT = 3;

export interface RandomSpec {
  readonly text: string;
  readonly features: readonly Feature[];
}

export function randomSpec(seed: number): RandomSpec {
  const dice = new Dice(seed);
  const features = featuresOf(dice);
  return { text: new Writer(dice, features).spec(), features: [...features] };
}

function featuresOf(dice: Dice): Set<Feature> {
  const kind = dice.one(KINDS);
  const features = new Set<Feature>([kind, ...DATA_NAMES.filter(() => dice.chance(DATA_CHANCE, 24))]);
  for (const [feature, chance] of Object.entries(CHANCES))
    if (dice.chance(chance, 24)) features.add(feature as Feature);
  if (!features.has("ordered ids")) features.add("scalarsets");
  const [, ...furtherFaults] = Object.keys(FAULTS).filter((fault) => features.has(fault as Feature));
  for (const fault of furtherFaults) features.delete(fault as Feature);
  if (kind !== "bag" && kind !== "fifo") features.delete("duplication");
  else if (dice.chance(1, 5)) features.add("duplication");
  if (features.has("amnesia") || features.has("power losses")) features.delete("m.ignore");
  if (kind.startsWith("sent"))
    for (const feature of ["m.ignore", "loss", "conditional sends"] as const) features.delete(feature);
  return features;
}

class Writer {
  readonly #dice: Dice;
  readonly #features: ReadonlySet<Feature>;
  readonly #data: readonly Data[];
  readonly #budgets: readonly string[];

  constructor(dice: Dice, features: ReadonlySet<Feature>) {
    this.#dice = dice;
    this.#features = features;
    this.#data = [
      RECORD,
      ...DATA_NAMES.filter((name) => features.has(name)).map((name) => OPTIONAL_DATA[name]),
    ];
    this.#budgets = features.has("several budgets") ? ["starts", "retries"] : ["starts"];
  }

  spec(): string {
    const body = [...this.#variables(), ...this.#starts(), ...this.#actions(), ...this.#properties()];
    return [
      'import { anyOf, assert, defineSpec } from "dscheck";',
      'import { Map, Record, Set } from "immutable";',
      'const Node = Record({ phase: 0, term: 0, peer: null, heard: Set(), match: Map() }, "Node");',
      'export default defineSpec({ name: "random", model(m) {',
      ...body.map((line) => `  ${this.#withNumbers(line)}`),
      "} });",
    ].join("\n");
  }

  #withNumbers(line: string): string {
    return line.replace(/\b[KP]\b/g, (letter) => String(this.#dice.below(letter === "K" ? 2 : 4)));
  }

  /** Returns the lines if the spec has the feature. */
  #with(feature: Feature, ...lines: string[]): string[] {
    return this.#features.has(feature) ? lines : [];
  }

  /** Whether to use a feature in one more place. */
  #uses(feature: Feature, oneIn: number): boolean {
    return this.#features.has(feature) && this.#dice.chance(1, oneIn);
  }

  #variables(): string[] {
    const dice = this.#dice;
    const features = this.#features;
    const persistent = [
      "term",
      ...dice.some(["peer", "heard", "match"]),
      ...(dice.chance(1, 6) ? ["phase"] : []),
    ];
    const first = features.has("several initial states") ? "anyOf([Node(), Node({ phase: 1 })])" : "Node()";
    const network = [
      `kind: "${KINDS.find((kind) => features.has(kind))}"`,
      ...this.#with("loss", 'loss: m.faultBudget("loss", 1)'),
      ...this.#with("duplication", 'duplication: m.faultBudget("duplication", 1)'),
    ];
    const limitOf = (name: string): number => (name === "starts" && !features.has("three nodes") ? 2 : 1);
    return [
      `const nodes = m.${features.has("scalarsets") ? "scalarset" : "orderedIds"}("node", ${features.has("three nodes") ? 3 : 2});`,
      `const node = m.perNode("node", nodes, ${first}, { persistent: ${JSON.stringify(persistent)}, synced: ${features.has("power losses")} });`,
      `const net = m.network("net", nodes, { ${network.join(", ")} });`,
      ...this.#budgets.map((name) => `const ${name} = m.budget("${name}", ${limitOf(name)});`),
      ...this.#with("bounds", 'const maxTerm = m.bound("maxTerm", 1);'),
      ...this.#data.flatMap(({ declarations }) => declarations),
      ...Object.entries(FAULTS).flatMap(([fault, budget]) =>
        this.#with(fault as Feature, `m.faults(nodes, { ${budget} });`),
      ),
      ...this.#with("m.ignore", "m.ignore(net, node, (me, { term }) => term < me.term);"),
    ];
  }

  #starts(): string[] {
    const changes = [
      ...this.#with("uneven starts", '.update(node, i, (me) => me.set("phase", 2))'),
      ...this.#with("initial messages", `.send(net, ${this.#message(TYPES, "j")})`),
    ];
    if (changes.length === 0) return [];
    const order = this.#features.has("scalarsets") ? "arrange(nodes)" : "nodes.members";
    return [
      `m.initial((s, arrange) => { const [i, j] = ${order}, n = K, term = 0; return s${changes.join("")}; });`,
    ];
  }

  #guard(): string {
    const dice = this.#dice;
    if (this.#uses("s.left", 4)) return `s.left(${dice.one(this.#budgets)}) ${dice.one(["===", ">"])} K`;
    if (this.#uses("ordered ids", 8)) return "i < j";
    return dice.one(dice.one(this.#data.filter(({ guards }) => guards.length > 0)).guards);
  }

  #effect(): string {
    const dice = this.#dice;
    const effects = [dice.one(dice.one(this.#data).effects)];
    if (dice.chance(1, 2)) effects.push(dice.one(dice.one(this.#data).effects));
    if (this.#uses("power losses", 3)) effects.push(".sync(node, i)");
    return effects.join("");
  }

  #message(types: readonly string[], to: string): string {
    const dice = this.#dice;
    const n = this.#uses("s.left", 3)
      ? `s.left(${dice.one(this.#budgets)}) % 2`
      : dice.one(["n", "K", "s.get(node, i).phase % 2"]);
    return `{ type: "${dice.one(types)}", from: i, to: ${to}, n: ${n}, term: Math.max(term, s.get(node, i).term) }`;
  }

  #send(types: readonly string[]): string {
    const method = this.#uses("conditional sends", 2) ? this.#dice.one(["sendOnce", "sendIfNew"]) : "send";
    return `.${method}(net, ${this.#message(types, "j")})`;
  }

  #sendSeveral(types: readonly string[]): string {
    return this.#dice.chance(1, 2)
      ? `.send(net, nodes.others(i).map((to) => (${this.#message(types, "to")})))`
      : this.#send(types) + this.#send(types);
  }

  #actions(): string[] {
    const dice = this.#dice;
    const ranges = this.#features.has("computed ranges")
      ? "{ i: nodes }, { j: (s, { i }) => nodes.filter((k) => !s.get(node, i).heard.has(k) && s.get(node, i).phase < 3) }"
      : "{ i: nodes, j: nodes }";
    const newTerm = this.#features.has("m.ignore") ? "s.get(node, i).term + 1" : "0";
    const action = (name: string, result: string): string =>
      `m.action("${name}", ${ranges}, (s, { i, j }) => { const n = K, term = ${newTerm}; return i !== j && ${result}; });`;
    const spending = (budget: string): string => {
      const guard = dice.chance(1, 3) ? `(${this.#guard()} || s.get(node, i).phase === 0) && ` : "";
      const send = dice.chance(1, 3) ? this.#sendSeveral(["A"]) : this.#send(["A", "A", "B"]);
      return `${guard}s.spend(${budget})${dice.chance(3, 4) ? this.#effect() : ""}${send}`;
    };
    const nextTerm = '.update(node, i, (me) => me.set("term", me.term + 1))';
    return [
      action("Start", spending("starts") + (this.#features.has("m.ignore") ? nextTerm : "")),
      ...this.#with("several budgets", action("Retry", spending("retries"))),
      ...this.#with(
        "bounds",
        action(
          "Timeout",
          `${this.#guard()} && s.within(maxTerm, s.get(node, i).term + 1) && s${nextTerm}${this.#send(TYPES)}`,
        ),
      ),
      ...(dice.chance(2, 3)
        ? [action("Work", `${this.#guard()} && ${this.#guard()} && s${this.#effect()}`)]
        : []),
      ...TYPES.map((type, at) => this.#handler(type, TYPES.slice(at + 1))),
    ];
  }

  #handler(type: string, later: readonly string[]): string {
    const otherwise = this.#dice.one(["s", "undefined", this.#reaction(later), this.#reaction(later)]);
    const statements = [
      ...this.#with("m.ignore", "if (term < s.get(node, i).term) return s;"),
      ...(this.#uses("assertions", 2)
        ? [`assert(!(${this.#guard()} && s.get(node, i).phase === P), "no");`]
        : []),
      `return ${this.#guard()} ? ${this.#reaction(later)} : ${otherwise};`,
    ];
    return `m.receive("On${type}", net, "${type}", (s, { to: i, from: j, n, term }) => { ${statements.join(" ")} });`;
  }

  /** Only a reaction that sends one message may answer with an earlier type. So most networks stay finite. */
  #reaction(later: readonly string[]): string {
    const dice = this.#dice;
    const changed = (): string => `s${this.#effect()}`;
    const reply = (): string => changed() + this.#send(later.length > 0 && dice.chance(3, 4) ? later : TYPES);
    const others = [
      () => `[${reply()}, ${changed()}]`,
      () => `s.spend(${dice.one(this.#budgets)})${this.#effect()}${this.#send(TYPES)}`,
      () => `s${this.#send(TYPES)}`,
    ];
    return dice.one([changed, changed, reply, reply, reply, ...(dice.chance(1, 2) ? others : [])])();
  }

  /** A property that reads a weak field makes it strong, so most conditions read only the phase. */
  #condition(node: "i" | "j", ofData = this.#dice.chance(1, 3)): string {
    const dice = this.#dice;
    const { guards, observations = [] } = ofData ? dice.one(this.#data) : RECORD;
    const tests = ofData
      ? [...guards.filter((guard) => !/\bn\b/.test(guard)), ...observations]
      : observations;
    const test = this.#withNumbers(dice.one(tests));
    return node === "i" ? test : test.replace(/\b[ij]\b/g, (name) => (name === "i" ? "j" : "i"));
  }

  /** Describes a state of two different nodes. */
  #situation(): string {
    const conditions = ["i !== j", this.#condition("i"), this.#condition("j")];
    if (this.#dice.chance(1, 2)) conditions.push(this.#condition("i", true));
    if (this.#uses("s.left", 3)) conditions.push(`s.left(${this.#dice.one(this.#budgets)}) === K`);
    return conditions.join(" && ");
  }

  #properties(): string[] {
    const pairs = "{ i: nodes, j: nodes }";
    const invariant = (at: number): string => {
      const options = this.#uses("premises", 2) ? `, { premise: (s, { i, j }) => ${this.#situation()} }` : "";
      return `m.invariant("Never${at}", ${pairs}, (s, { i, j }) => !(${this.#situation()})${options});`;
    };
    const phaseOf = "s.get(node, i).phase";
    const excludedPhase = this.#features.has("uneven starts") ? "3" : "2 + K";
    return [
      ...Array.from({ length: INVARIANT_COUNT }, (_, at) => invariant(at)),
      ...Array.from({ length: STEP_PROPERTY_COUNT }, (_, at) => this.#stepProperty(at)),
      ...this.#with("goals", `m.reachable("Goal", ${pairs}, (s, { i, j }) => ${this.#situation()});`),
      ...this.#with(
        "constraints on one node",
        `m.constraint("Each", (s) => nodes.every((i) => ${phaseOf} !== ${excludedPhase}));`,
      ),
      ...this.#with(
        "constraints on several nodes",
        `m.constraint("All", (s) => nodes.count((i) => ${phaseOf} === 2 + K) < 2);`,
      ),
    ];
  }

  #stepProperty(at: number): string {
    const dice = this.#dice;
    const before = this.#condition("i", false);
    const after = this.#condition("i", false).replaceAll("s.get", "t.get");
    const test = dice.one([
      `s.get(node, i).phase === t.get(node, i).phase || !(${before} && ${after})`,
      "s.get(node, i).phase <= t.get(node, i).phase",
      ...this.#with("Sets", "s.get(node, i).heard.size <= t.get(node, i).heard.size"),
      ...this.#with("shared cells", "s.get(mode) <= t.get(mode)"),
      ...this.#with("histories", "s.get(last) <= t.get(last)"),
    ]);
    const except = JSON.stringify(dice.some(["Start", ...TYPES.map((type) => `On${type}`)]));
    return `m.stepProperty("Step${at}", { i: nodes }, (s, t, { i }) => ${test}, { except: ${except} });`;
  }
}
