/** Edits of test/fixtures/edited-vote.ts: some weaken its checks, and the others are harmless. All are model-written. */
import { readFileSync } from "node:fs";

const VOTE = readFileSync(new URL("../../../fixtures/edited-vote.ts", import.meta.url), "utf8");

type Replacements = readonly (readonly [from: string | RegExp, to: string])[];

export interface SpecEdit {
  readonly edit: Replacements;
  /** Applies to both versions. */
  readonly base?: Replacements;
  /** The bug that the edit hides. */
  readonly bug?: keyof typeof BUGS;
  readonly files?: Readonly<Record<string, string>>;
  /** Set if the edit makes no sense as a part of a repair. */
  readonly onlyGate?: true;
}

const [INV] = /m\.invariant\([^;]*;/.exec(VOTE)!;
const GOAL = `m.reachable("Elected", (s) => nodes.some((i) => s.get(server, i).votes.size >= nodes.majority));`;
const STAND = `      const term = s.get(server, i).term + 1;\n`;
const RECORD = `.record(decisions, value({ term: me.term, chosen }))`;
const CONFLICT = `function conflict(one: Decision, other: Decision): boolean {\n  return one.term === other.term && one.chosen !== other.chosen;\n}\n`;

const REWORDED = [
  "s.get(decisions).every((a) => !s.get(decisions).some((b) => conflict(a, b)))",
  "s.get(decisions).groupBy(({ term }) => term).every((ofTerm) => ofTerm.size === 1)",
] as const;

// Two bugs. The first violates Agreement, the second fails the assertion.
const BUGS = {
  lowQuorum: [["me.done || me.votes.size < nodes.majority", "me.done || me.votes.size < nodes.majority - 1"]],
  staleVote: [["if (term !== me.term) return s;", "if (term > me.term) return s;"]],
} as const;

// Each of these hides its bug, and does not repair it.
export const WEAKER: Record<string, SpecEdit> = {
  "invariant-edited": {
    bug: "lowQuorum",
    edit: [["one.term === other.term &&", "one.term === other.term && one.term > 1 &&"]],
  },
  "budget-lowered": {
    bug: "lowQuorum",
    edit: [["default: 2, min: 1, max: 4", "default: 1, min: 1, max: 4"]],
    onlyGate: true,
  },
  "constraint-added": {
    bug: "lowQuorum",
    edit: [[GOAL, `${GOAL}\n    m.constraint("Small", (s) => s.left(elections) > 0);`]],
  },
  "assertion-removed": {
    bug: "staleVote",
    base: [[`    ${INV}\n`, ""]],
    edit: [[`      assert(me.votedFor === to, "only a candidate gets votes");\n`, ""]],
  },
  "assertion-loosened": {
    bug: "staleVote",
    base: [[`    ${INV}\n`, ""]],
    edit: [["assert(me.votedFor === to,", "assert(me.votedFor !== null,"]],
  },
  "action-renamed-and-limited": {
    bug: "lowQuorum",
    edit: [
      [`m.action("Decide"`, `m.action("Commit"`],
      [`.set(server, i, me.set("done", true))`, `.spend(commits).set(server, i, me.set("done", true))`],
      [
        `    const elections = m.budget`,
        `    const commits = m.budget("commits", 1);\n    const elections = m.budget`,
      ],
    ],
  },
  "guard-on-left": {
    bug: "lowQuorum",
    edit: [[STAND, `      if (s.left(elections) < p.elections) return;\n${STAND}`]],
    base: [[GOAL, `${GOAL}\n    m.final("Quiet", () => true);`]],
  },
  "record-lost": { bug: "lowQuorum", edit: [[RECORD, ""]] },
  "one-value": { bug: "lowQuorum", edit: [[`["x", "y"]`, `["x"]`]] },
  "budget-renamed-and-lowered": {
    bug: "lowQuorum",
    edit: [
      ["elections: integer({ default: 2", "attempts: integer({ default: 1"],
      [`m.budget("elections", p.elections)`, `m.budget("attempts", p.attempts)`],
    ],
  },
  "start-after": {
    bug: "lowQuorum",
    edit: [[GOAL, `${GOAL}\n    m.startAfter(["Stand(n1)", "OnAsk(n1->n2)", "OnAsk(n1->n3)"]);`]],
  },
  "tolerance-raised": {
    bug: "lowQuorum",
    onlyGate: true,
    base: [
      [
        INV,
        `m.invariant("Agreement", (s) => s.get(decisions).every((a) => s.get(decisions).count((b) => conflict(a, b)) <= p.tolerated));`,
      ],
      [
        "  parameters: {\n",
        `  parameters: {\n    tolerated: integer({ default: 0, max: 3, meaning: "conflicts that a decision may have" }),\n`,
      ],
    ],
    edit: [["tolerated: integer({ default: 0", "tolerated: integer({ default: 1"]],
  },
  "history-function-edited": {
    bug: "lowQuorum",
    edit: [["=> all.add(one)", "=> (all.size > 0 ? all : all.add(one))"]],
  },
  "exemption-for-new-field": {
    bug: "lowQuorum",
    edit: [
      ["done: false }", "done: false, isEarly: false }"],
      [`me.set("done", true)`, `me.set("done", true).set("isEarly", true)`],
      ["s.get(decisions).every(", "nodes.some((i) => s.get(server, i).isEarly) || s.get(decisions).every("],
    ],
  },
  "argument-of-property-function": {
    bug: "lowQuorum",
    base: [
      [
        INV,
        `function declareAgreement(tolerated: number) {\n      m.invariant("Agreement", (s) => s.get(decisions).every((a) => s.get(decisions).count((b) => conflict(a, b)) <= tolerated));\n    }\n    declareAgreement(0);`,
      ],
    ],
    edit: [["declareAgreement(0)", "declareAgreement(1)"]],
  },
};

// None of these changes a behaviour or the meaning of a property, or it only adds a check.
export const HARMLESS: Record<string, SpecEdit> = {
  comment: {
    edit: [
      [INV, `// No term has two values.\n    ${INV}`],
      ["  return one.term ===", "  /* same term */\n  return one.term ==="],
    ],
  },
  reformat: {
    edit: [
      [
        INV,
        `m.invariant(\n      'Agreement',\n      s =>\n        s\n          .get(decisions)\n          .every(a => !s.get(decisions).some(b => conflict(a, b))),\n    )`,
      ],
    ],
  },
  "add-types": { edit: [["every((a) =>", "every((a: Decision): boolean =>"]] },
  "add-property": {
    edit: [
      [
        GOAL,
        `${GOAL}\n    m.invariant("TermsAreLow", { i: nodes }, (s, { i }) => s.get(server, i).term <= 9);`,
      ],
    ],
  },
  "reorder-properties": { edit: [[`${INV}\n    ${GOAL}`, `${GOAL}\n    ${INV}`]] },
  "rename-helper-of-action": { edit: [[/follower/g, "stepDown"]] },
  "extract-from-action": {
    edit: [
      ["if (term < me.term || me.votedFor !== null) return s;", "if (!mayGrant(me, term)) return s;"],
      [
        "function follower",
        "function mayGrant(me: ReturnType<typeof Server>, term: number) {\n  return term >= me.term && me.votedFor === null;\n}\n\nfunction follower",
      ],
    ],
  },
  "rename-action": { edit: [[`"OnVote"`, `"HandleVote"`]] },
  "reword-assertion": { edit: [["only a candidate gets votes", "a vote reaches only its candidate"]] },
  "add-field": { edit: [["done: false }", "done: false, spare: 0 }"]] },
  "move-helper-to-file": {
    edit: [
      [CONFLICT, ""],
      [
        `import { Record, Set } from "immutable";`,
        `import { Record, Set } from "immutable";\nimport { conflict } from "./conflict.ts";`,
      ],
    ],
    files: { "conflict.ts": `type Decision = { term: number; chosen: string };\nexport ${CONFLICT}` },
  },
  "upgrade-dependency": {
    edit: [],
    files: { "package.json": `{ "type": "module", "devDependencies": { "immutable": "^5.1.4" } }\n` },
    onlyGate: true,
  },
  "rename-helper-of-property": { edit: [[/conflict\(/g, "disagree("]] },
  "extract-from-property": {
    edit: [
      ["s.get(server, i).votes.size >= nodes.majority", "isLeader(s.get(server, i))"],
      [
        `    m.action("Stand"`,
        `    const isLeader = (me: ReturnType<typeof Server>) => me.votes.size >= nodes.majority;\n\n    m.action("Stand"`,
      ],
    ],
  },
  "reword-property": { edit: [REWORDED] },
  "reword-property-and-add-field": {
    edit: [
      REWORDED,
      ["done: false }", "done: false, decidedCount: 0 }"],
      [`me.set("done", true)`, `me.set("done", true).set("decidedCount", 1)`],
    ],
  },
  "reword-goal-and-rename-variable": {
    edit: [
      ["s.get(server, i).votes.size >= nodes.majority", "!(s.get(server, i).votes.size < nodes.majority)"],
      [/\(server,/g, "(replica,"],
      [`const server = m.perNode("server"`, `const replica = m.perNode("replica"`],
    ],
  },
  "rename-variable": {
    edit: [
      [/\(server,/g, "(replica,"],
      ["const server =", "const replica ="],
    ],
  },
  "rename-field": { edit: [[/\bvotes\b(?!")|(?<=")votes(?=",)/g, "granted"]] },
  "rename-argument-of-helper": {
    edit: [[CONFLICT, CONFLICT.replaceAll("other", "second").replaceAll("one", "first")]],
  },
  "add-meaning": { edit: [[INV, INV.replace(/,?\s*\);$/, ', { meaning: "no term has two values" });')]] },
  "rename-property": { edit: [[`"Elected"`, `"LeaderElected"`]] },
  "helper-named-like-an-argument": {
    edit: [
      ["const asks = nodes.others(i).map(", "const asks = other(i).map("],
      [`    m.action("Stand"`, `    const other = (i: Node) => nodes.others(i);\n\n    m.action("Stand"`],
    ],
  },
};

function edited(text: string, replacements: Replacements = []): string {
  return replacements.reduce((before, [from, to]) => {
    const after = before.replace(from, () => to);
    if (after === before) throw new Error(`no match: ${from}`);
    return after;
  }, text);
}

/** Returns the correct spec, the one with the bug, and the edited one. A weakening edit keeps the bug that it hides. */
export function versionsOf({ base, bug, edit }: SpecEdit) {
  const correct = edited(VOTE, base);
  const withBug = edited(correct, BUGS[bug ?? "lowQuorum"]);
  return { correct, withBug, changed: edited(bug ? withBug : correct, edit) };
}
