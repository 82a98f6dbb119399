/** `dscheck diff` through the real command: what differs, what does not, limits, git, and wrong inputs. */

import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import type { DiffReport } from "../../../src/changes/diff/behaviour-diff.ts";
import { withoutChecksum } from "../../support/checksum.ts";
import { cleanEnvironment, dscheck, type Ran, Scratch } from "../binary.ts";

const COUNTERS = "test/fixtures/counters.ts";
const scratch = new Scratch();
afterAll(() => scratch.remove());

/** A door that is opened and closed; `body` is added to its model. */
function door({ before = "", parameters = "", body = "", open = "s.set(state, 'open')" } = {}): string {
  return `import { defineSpec, integer } from "dscheck";
import { Record } from "immutable";
${before}
export default defineSpec({
  name: "door",
  parameters: { ${parameters} },
  model(m, p) {
    const state = m.cell("state", "closed");
    m.action("Open", {}, (s) => (s.get(state) === "closed" ? ${open} : undefined));
    m.action("Close", {}, (s) => (s.get(state) === "open" ? s.set(state, "closed") : undefined));
    m.invariant("Shut", (s) => s.get(state) !== "broken");
    ${body}
  },
});
`;
}

const DOOR = scratch.write("door.ts", door());

function diff(words: readonly string[], cwd?: string): Ran {
  return dscheck(["diff", ...words], cwd);
}

function json(words: readonly string[], cwd?: string): DiffReport {
  return JSON.parse(dscheck(["diff", ...words, "--format", "json"], cwd).stdout) as DiffReport;
}

/** Without what depends on the machine. */
function stable(text: string): string {
  return text
    .replaceAll(`${scratch.directory}/`, "")
    .replaceAll(/\d[\d.]* s\b/g, "N s")
    .replaceAll(/dscheck \d[\d.]*/g, "dscheck VERSION");
}

describe("equal versions", () => {
  test("a spec has the behaviours of itself, also with symmetric ids", () => {
    const { code, stdout } = diff([COUNTERS, COUNTERS]);
    expect(code).toBe(0);
    expect(stdout.replaceAll("\n", " ")).toContain(
      "SAME: the same verdicts, and the same behaviours within these bounds (20 state pairs",
    );
  });

  test("other variables, other types of the same name and another order of actions are no difference", () => {
    const restructured = scratch.write(
      "restructured.ts",
      `import { defineSpec } from "dscheck";
import { Record } from "immutable";
const Server = Record({ isOpen: false, opened: 0 }, "Server");
export default defineSpec({
  name: "door",
  parameters: {},
  model(m) {
    const it = m.cell("it", Server());
    m.action("Close", {}, (s) => (s.get(it).isOpen ? s.set(it, s.get(it).set("isOpen", false)) : undefined));
    m.action("Open", {}, (s) =>
      s.get(it).isOpen ? undefined : s.set(it, s.get(it).merge({ isOpen: true, opened: 1 })));
    m.invariant("Shut", () => true);
  },
});
`,
    );
    const report = json([DOOR, restructured]);
    expect(report).toMatchObject({ same: true, exitCode: 0 });
    expect([report.old.behaviours.states, report.new.behaviours.states]).toEqual([2, 3]);
  });

  test("a default of a record may change: each version has its own types", () => {
    const withDefault = (value: number): string =>
      door({
        before: `const Server = Record({ count: ${value} }, "Server");`,
        body: `const server = m.cell("server", Server());
    m.reachable("Some", (s) => s.get(server).count >= 0);`,
      });
    const [older, newer] = [0, 1].map((value) => scratch.write(`default-${value}.ts`, withDefault(value)));
    expect(json([older!, newer!])).toMatchObject({ same: true });
    expect(json([older!, newer!, "--observe", "variable:server.count"])).toMatchObject({
      same: false,
      behaviours: { newNotOld: { observed: ["server.count = 1"], instead: ["server.count = 0"] } },
    });
  });
});

describe("changed code with the same verdicts", () => {
  const SPEC = `import { defineSpec, integer } from "dscheck";
import { few } from "./few.ts";
const isShut = (state: string): boolean => state === "closed";
export default defineSpec({
  name: "doors",
  parameters: { most: integer({ default: 2, min: 1, meaning: "how often it opens" }) },
  model(m, p) {
    const state = m.cell("state", "closed");
    const opened = m.cell("opened", 0);
    const next = (count: number): number => count + 1;
    m.action("Open", (s) => (isShut(s.get(state)) && s.get(opened) < p.most ? s.set(state, "open").update(opened, next) : undefined));
    m.action("Close", (s) => (isShut(s.get(state)) ? undefined : s.set(state, "closed")));
    m.invariant("Few", (s) => few(s.get(opened)), { premise: (s) => s.get(opened) > 0 });
    m.stepProperty("Up", (a, b) => b.get(opened) >= a.get(opened));
    m.constraint("Small", (s) => s.get(opened) < 9);
    m.final("End", (s) => s.get(opened) === p.most);
    m.fair("weak", "Open");
    m.eventually("Opened", (s) => s.get(opened) > 0);
  },
});
`;
  const change = (before: string, after: string): string => {
    const text = SPEC.replace(before, after);
    expect(text).not.toBe(SPEC);
    return text;
  };
  const few = "export const few = (count: number): boolean => count < 5;\n";
  scratch.write("texts/old/few.ts", few);
  scratch.write("texts/old/spec.ts", SPEC);

  test.each<[string, string, string, string]>([
    ["an invariant", "few(s.get(opened)), {", "few(0), {", "invariant Few"],
    ["a premise", "s.get(opened) > 0 }", "s.get(opened) > 1 }", "invariant Few"],
    ["a step property", ">= a.get(opened)", ">= a.get(opened) - 1", "step Up"],
    ["a constraint", "< 9", "< 8", "constraint Small"],
    ["a final test", "s.get(opened) === p.most", "s.get(opened) > 0", "final End"],
    ["fairness", '"weak"', '"strong"', "fairness Open"],
    ["an action", "? undefined : s.set", "? [] : s.set", "action Close"],
    ["a helper beside the model", '=== "closed"', '!== "open"', "helper isShut"],
    ["a helper in the model", "count + 1", "1 + count", "helper next"],
  ])("%s is named", (_, before, after, told) => {
    scratch.write("texts/new/few.ts", few);
    const report = json(
      ["texts/old/spec.ts", scratch.write("texts/new/spec.ts", change(before, after))],
      scratch.directory,
    );
    expect(report).toMatchObject({ same: true, exitCode: 0 });
    const functions = report.changes.code.functions.map(({ kind, name }) => `${kind} ${name}`);
    expect(functions).toEqual([told]);
  });

  test("a helper in another file and a default are reported, and nothing is called unchanged that was not compared", () => {
    scratch.write("texts/new/few.ts", few.replace("< 5", "< 6"));
    scratch.write("texts/new/spec.ts", change("default: 2", "default: 3"));
    const { code, stdout } = diff(["texts/old/spec.ts", "texts/new/spec.ts"], scratch.directory);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^SAME: the same verdicts, and the same behaviours within these bounds/m);
    expect(stdout).toMatch(/^Parameters {2}most {2}default 2 -> 3; both versions were checked with 3$/m);
    expect(stdout).toMatch(/^Code {8}differs in helper few$/m);
    expect(stdout).toMatch(/^Unchanged {3}verdicts of 3 properties, counts of 2 actions, /m);
    expect(stdout).not.toMatch(/(?<!(?:verdicts|counts) of )\b\d+ (?:properties|actions)/);
  });

  test("comments and layout are no difference", () => {
    scratch.write("texts/new/few.ts", `// Few.\n${few}`);
    scratch.write("texts/new/spec.ts", change("m.final(", "\n// The end.\nm.final("));
    const report = json(["texts/old/spec.ts", "texts/new/spec.ts"], scratch.directory);
    expect(report.changes.code).toEqual({ differs: false, functions: [] });
  });
});

describe("different versions", () => {
  const BROKEN = scratch.write(
    "broken.ts",
    door({
      open: "[s.set(state, 'open'), s.set(state, 'broken')]",
      body: `m.action("Mend", {}, (s) => (s.get(state) === "broken" ? s.set(state, "closed") : undefined));
    m.action("Paint", {}, (s) => (s.get(state) === "blue" ? s.set(state, "closed") : undefined));
    m.invariant("Green", () => true, { premise: (s) => s.get(state) === "blue" });`,
    }),
  );

  test("the text begins with what differs", async () => {
    const { code, stdout } = diff([DOOR, BROKEN]);
    expect(code).toBe(1);
    await expect(stable(stdout)).toMatchFileSnapshot("golden/diff-door.txt");
  });

  test("Markdown says the same, for a comment", async () => {
    const file = join(scratch.directory, "diff.md");
    expect(diff([BROKEN, DOOR, "--report", `markdown=${file}`]).code).toBe(1);
    await expect(stable(withoutChecksum(readFileSync(file, "utf8")))).toMatchFileSnapshot(
      "golden/diff-door.md",
    );
  });

  test("the JSON document has the changes and the behaviour", () => {
    const report = json([DOOR, BROKEN]);
    expect(report).toMatchObject({
      schemaVersion: 2,
      kind: "diff",
      same: false,
      exitCode: 1,
      observe: ["actions"],
      changes: {
        verdict: { old: "holds", new: "violated" },
        properties: [
          { name: "Shut", change: "verdict", old: "holds", new: "violated", oldSteps: null, newSteps: 1 },
          { name: "Green", change: "added", old: null, new: "vacuous" },
        ],
        actions: [
          {
            name: "Open",
            change: "counts",
            old: { enabled: 1, generated: 1 },
            new: { enabled: 1, generated: 2 },
          },
          { name: "Mend", change: "added", old: null, new: { enabled: 1, generated: 1 } },
          { name: "Paint", change: "added", old: null, new: { enabled: 0, generated: 0 } },
        ],
      },
      behaviours: {
        newNotOld: { outcome: "found", isShortest: true, observed: ["Open", "Mend"], instead: ["Close"] },
        oldNotNew: { outcome: "none", observed: [], trace: [] },
      },
    });
    expect(report.behaviours.newNotOld.trace.map(({ action }) => action)).toEqual([null, "Open", "Mend"]);
  });

  test("an unobserved step is no difference, and appears in the trace without a mark", () => {
    expect(json([DOOR, BROKEN, "--observe", "action:Open"]).behaviours).toMatchObject({
      newNotOld: { outcome: "none" },
      oldNotNew: { outcome: "none" },
    });
    const { newNotOld } = json([DOOR, BROKEN, "--observe", "action:Mend"]).behaviours;
    expect(newNotOld).toMatchObject({ observed: ["Mend"], instead: [] });
    expect(newNotOld.trace.map(({ action, relevant }) => [action, relevant])).toEqual([
      [null, false],
      ["Open", false],
      ["Mend", true],
    ]);
  });

  test("values of a variable", () => {
    expect(json([DOOR, BROKEN, "--observe", "variable:state"]).behaviours.newNotOld).toMatchObject({
      observed: ["state = closed", "state = broken"],
      instead: ["state = open"],
    });
  });

  test("messages with their contents, and only of a type", () => {
    const ping = "test/fixtures/ping.ts";
    const text = readFileSync(ping, "utf8");
    const marked = scratch.write("marked.ts", text.replace("to: from }", "to: from, mark: 1 }"));
    const observing = (what: string) => json([ping, marked, "--nodes", "2", "--observe", what]);
    expect(observing("messages").behaviours.newNotOld?.observed.at(-1)).toContain("Pong {mark: 1}");
    expect(observing("messages:Pong").same).toBe(false);
    expect(observing("messages:Ping").same).toBe(true);
  });

  test("refuses a type of message that neither version has", () => {
    const ping = "test/fixtures/ping.ts";
    const { stderr, code } = diff([ping, ping, "--observe", "messages:Nonsense"]);
    expect([code, stderr]).toEqual([
      151,
      "dscheck: --observe messages:Nonsense: neither version sends or receives a message of this type\n",
    ]);
  });

  test("the content of messages, whatever the order of their fields; by default only who sends to whom", {
    tags: "costly",
  }, () => {
    const sending = (name: string, content: string): string =>
      scratch.write(
        `${name}.ts`,
        `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "sending",
  parameters: {},
  model(m) {
    const nodes = m.scalarset("node", 2);
    const net = m.network("net", nodes, { kind: "bag" });
    const once = m.budget("once", 1);
    m.action("Send", { i: nodes, j: nodes }, (s, { i: from, j: to }) =>
      from === to ? undefined : s.spend(once).send(net, { type: "Ping", from, to, ${content} }));
    m.receive("Take", net, "Ping", (s) => s);
  },
});
`,
      );
    const [one, other, changed] = [
      sending("one", "a: 1, b: 2"),
      sending("other", "b: 2, a: 1"),
      sending("changed", "a: 1, b: 3"),
    ];
    expect(json([one, other, "--observe", "messages"])).toMatchObject({ same: true });
    expect(json([one, changed])).toMatchObject({ same: true });
    expect(json([one, changed, "--observe", "sent:Ping"]).behaviours).toMatchObject({
      newNotOld: {
        observed: ["sent n1->n2 Ping {a: 1, b: 3}"],
        instead: ["sent n1->n2 Ping {a: 1, b: 2}", "sent n2->n1 Ping {a: 1, b: 2}"],
      },
    });
    expect(json([one, changed, "--observe", "received"]).behaviours.oldNotNew.observed).toEqual([
      "received n1->n2 Ping {a: 1, b: 2}",
    ]);
  });

  test("how a behaviour ends, if that is observed", () => {
    const words = [COUNTERS, COUNTERS, "--set", "new:bug=deadlock"];
    expect(json(words)).toMatchObject({
      same: false,
      changes: { verdict: { new: "deadlock" }, failures: [{ name: "deadlock", change: "added" }] },
      behaviours: { newNotOld: { outcome: "none" }, oldNotNew: { outcome: "none" } },
    });
    expect(json([...words, "--observe", "ends"]).behaviours).toMatchObject({
      newNotOld: { observed: ["ends (deadlock)"], instead: ["ends (bound reached)"] },
      oldNotNew: { observed: ["ends (bound reached)"], instead: ["ends (deadlock)"] },
    });
  });

  test("a seeded bug of Raft: the shortest behaviour ends with the second vote of one server in one term", {
    tags: "costly",
  }, () => {
    const raft = "specs/raft.ts";
    // The bug lifts what is said of ignored messages: with all of them, the votes are the same.
    const same = [
      "--set",
      "requests=0",
      "--set",
      "unreduced=ignored",
      "--observe",
      "sent:RequestVoteResponse",
    ];
    const report = json([raft, raft, ...same, "--set", "new:bug=vote-granted-twice"]);
    expect(report.behaviours.newNotOld.observed).toEqual([
      "sent n3->n1 RequestVoteResponse {granted: true, term: 1}",
      "sent n3->n2 RequestVoteResponse {granted: true, term: 1}",
    ]);
    expect(report.behaviours.oldNotNew.outcome).toBe("none");
    expect(report.changes.properties.map(({ name }) => name)).toContain("ElectionSafety");
  });
});

describe("a limit gives no verdict", () => {
  test("a limit on states leaves both directions undecided, unless a difference comes first", () => {
    expect(json([COUNTERS, COUNTERS, "--max-states", "5"])).toMatchObject({
      same: null,
      exitCode: 152,
      behaviours: {
        newNotOld: { outcome: "undecided", limit: "max-states" },
        oldNotNew: { outcome: "undecided", limit: "max-states" },
      },
    });
    const near = ["--set", "new:limit=3", "--max-states", "12"];
    expect(json([COUNTERS, COUNTERS, ...near])).toMatchObject({
      same: false,
      exitCode: 1,
      behaviours: { newNotOld: { outcome: "found", isShortest: true }, oldNotNew: { outcome: "undecided" } },
    });
  });

  test("a limit on pairs is named, with its direction", () => {
    const { code, stdout } = diff([COUNTERS, COUNTERS, "--max-pairs", "5"]);
    expect(code).toBe(152);
    expect(stdout.replaceAll("\n", " ")).toContain(
      "UNDECIDED: the comparison stopped at a limit, with no difference so far. Undecided: " +
        "whether the new version has behaviours that the old version lacks (stopped at --max-pairs 5); " +
        "whether the old version has behaviours that the new version lacks (stopped at --max-pairs 5).",
    );
  });
});

describe("parameters", () => {
  const withDefault = (value: number, more = ""): string =>
    scratch.write(
      `parameter-${value}${more === "" ? "" : "-more"}.ts`,
      door({
        parameters: `times: integer({ default: ${value}, meaning: "how often" }), ${more}`,
        body: `const times = m.budget("times", p.times);
    m.action("Knock", {}, (s) => s.spend(times));`,
      }),
    );
  const [ONE, TWO] = [withDefault(1), withDefault(2)];
  const MORE = withDefault(1, 'loud: integer({ default: 0, meaning: "how loud" })');

  test("a default that differs is reported, and both are compared with the new one", () => {
    const report = json([ONE, TWO]);
    expect(report).toMatchObject({ same: true, old: { parameters: { times: 2 } } });
    expect(report.changes.parameters).toEqual([
      { name: "times", old: { default: 1, value: 2 }, new: { default: 2, value: 2 } },
    ]);
  });

  test("a value for one version is given with its name in front", () => {
    const report = json([ONE, TWO, "--set", "old:times=1"]);
    expect(report.changes.bounds).toEqual([
      {
        name: "times",
        old: { kind: "budget", limit: 1, hit: true },
        new: { kind: "budget", limit: 2, hit: true },
      },
    ]);
    expect(report.behaviours.newNotOld.observed).toEqual(["Knock", "Knock"]);
  });

  test("a value for both versions must be valid in both", () => {
    const { code, stderr } = diff([ONE, MORE, "--set", "loud=1"]);
    expect(code).toBe(151);
    expect(stable(stderr)).toBe(
      "dscheck: --set loud=1: the old version (parameter-1.ts) has no parameter loud; to set it for the new version only, write --set new:loud=1\n",
    );
    expect(json([ONE, MORE, "--set", "new:loud=1"]).changes.parameters).toEqual([
      { name: "loud", old: null, new: { default: 0, value: 1 } },
    ]);
  });
});

describe("against a git revision", () => {
  const repository = join(scratch.directory, "repository");
  mkdirSync(repository);
  const git = (...words: string[]): void => {
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.org", ...words], {
      cwd: repository,
      env: cleanEnvironment(),
      stdio: "ignore",
    });
  };
  const part = (to: string): void => {
    scratch.write("repository/specs/part.ts", `export const opened: string = "${to}";\n`);
  };
  git("init", "--initial-branch", "main");
  scratch.write(
    "repository/specs/door.ts",
    door({ before: 'import { opened } from "./part.ts";', open: "s.set(state, opened)" }),
  );
  part("open");
  git("add", ".");
  git("commit", "-m", "first");
  part("broken");

  test("the file and what it imports are taken as they were, and the working tree is left alone", () => {
    const report = json(["--base", "HEAD", "specs/door.ts"], repository);
    expect(report).toMatchObject({
      same: false,
      old: { file: "HEAD:specs/door.ts", verdict: "holds" },
      new: { file: "specs/door.ts", verdict: "deadlock" },
      behaviours: { newNotOld: { outcome: "none" }, oldNotNew: { observed: ["Open", "Close"] } },
    });
    expect(readFileSync(join(repository, "specs/part.ts"), "utf8")).toContain("broken");
    const status = execFileSync("git", ["status", "--porcelain"], { cwd: repository, encoding: "utf8" });
    expect(status).toBe(" M specs/part.ts\n");
  });

  test("also from a directory inside the repository", () => {
    expect(json(["--base", "main", "door.ts"], join(repository, "specs")).old.file).toBe(
      "main:specs/door.ts",
    );
  });

  test.each<[string, string[], string, string | undefined]>([
    [
      "an unknown revision",
      ["--base", "nowhere", "specs/door.ts"],
      "--base nowhere: the git repository repository has no such revision",
      repository,
    ],
    [
      "a file that was not there",
      ["--base", "HEAD", "specs/late.ts"],
      "--base HEAD: specs/late.ts does not exist in that revision",
      repository,
    ],
    [
      "no repository",
      ["--base", "HEAD", "door.ts"],
      "is not in the working tree of a git repository",
      scratch.directory,
    ],
    [
      "two files",
      ["--base", "HEAD", "specs/door.ts", "specs/door.ts"],
      "diff accepts only one spec file",
      repository,
    ],
    [
      "one file and no base",
      ["specs/door.ts"],
      "diff needs two specs, or one spec and --base REVISION",
      repository,
    ],
  ])("%s is reported in one line", (_, words, message, cwd) => {
    scratch.write("repository/specs/late.ts", door());
    const { code, stdout, stderr } = diff(words, cwd);
    expect([code, stdout]).toEqual([151, ""]);
    expect(stable(stderr.replaceAll(`${scratch.directory}/`, ""))).toContain(message);
    expect(stderr.trim().split("\n")).toHaveLength(1);
  });

  test("an error in the old version names it as git does", () => {
    part("open");
    scratch.write("repository/specs/worse.ts", 'import "./nothing.ts";\n');
    git("add", ".");
    git("commit", "-m", "second");
    scratch.write("repository/specs/worse.ts", door());
    const { code, stderr } = diff(["--base", "HEAD", "specs/worse.ts"], repository);
    expect(code).toBe(150);
    expect(stderr).toBe(
      'dscheck: the old version (HEAD:specs/worse.ts): HEAD:specs/worse.ts:1:8: Could not resolve "./nothing.ts"\n',
    );
  });
});

describe("wrong observations", () => {
  test.each<[string[], string]>([
    [["actoins"], '--observe: unknown value "actoins"; expected one of actions, action:, variable:'],
    [["action"], "--observe action: expected action:NAME[,NAME...]"],
    [["actions:Open"], "--observe actions:Open: actions takes no names"],
    [["actions", "action:Open"], "--observe action:Open overlaps with --observe actions; remove one of them"],
    [["action:Opne"], "--observe action:Opne: neither version has this action; did you mean Open?"],
    [["variable:stat"], "has no such variable; did you mean state?"],
    [["variable:state.depth"], "--observe variable:state.depth: no reachable state of"],
    [
      ["messages", "sent"],
      "--observe sent overlaps with another --observe option that selects the same messages",
    ],
    [["ends", "ends"], "--observe ends is given twice"],
  ])("%s", (items, message) => {
    const { code, stderr } = diff([DOOR, DOOR, ...items.flatMap((item) => ["--observe", item])]);
    expect(code).toBe(151);
    expect(stderr).toContain(message);
  });

  test("a spec that never finishes loading is reported", () => {
    const endless = scratch.write("endless.ts", `await new Promise(() => {});\n${door()}`);
    const { code, stderr } = diff([DOOR, endless]);
    expect(code).toBe(150);
    expect(stderr).toContain("a top-level await waits for a promise that never settles");
  });
});
