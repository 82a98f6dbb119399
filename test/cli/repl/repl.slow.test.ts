/** `dscheck repl`: commands from a script, and what a person does at a terminal that ends something. */
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { checkOptions } from "../../../src/check/options/options.ts";
import { BINARY, cleanEnvironment, dscheck, type Ran, ROOT, Scratch, specText } from "../binary.ts";

const DIE_HARD = join(ROOT, "specs/classic/die-hard.ts");
const RAFT = join(ROOT, "specs/raft.ts");
const PING = join(ROOT, "test/fixtures/ping.ts");
const scratch = new Scratch();
afterAll(() => scratch.remove());
beforeAll(() => {
  scratch.write("tmp/.keep", "");
});

/** Runs a script of commands. */
function repl(words: readonly string[], commands: readonly string[], cwd = scratch.directory): Ran {
  const { status, stdout, stderr } = spawnSync(process.execPath, [BINARY, "repl", ...words], {
    cwd,
    env: { ...cleanEnvironment(), TMPDIR: join(scratch.directory, "tmp") },
    input: `${commands.join("\n")}\n`,
    encoding: "utf8",
  });
  return { code: status, stdout, stderr };
}

/** What was printed after each command. */
function answers(words: readonly string[], commands: readonly string[]): string[] {
  const { code, stdout, stderr } = repl(words, commands);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  let rest = stdout;
  const found = commands.map((command) => {
    const start = rest.indexOf(`> ${command}\n`);
    expect(start, command).toBeGreaterThanOrEqual(0);
    const before = rest.slice(0, start);
    rest = rest.slice(start + command.length + 3);
    return before;
  });
  return [...found.slice(1), rest].map((text) => text.trimEnd());
}

/** What the last of some commands says when it fails. */
function failure(words: readonly string[], commands: readonly string[]): string {
  const { code, stderr } = repl(words, commands);
  expect(code).toBe(1);
  const start = `dscheck: line ${commands.length}: `;
  expect(stderr.slice(0, start.length)).toBe(start);
  expect(stderr.trimEnd()).not.toContain("\n");
  return stderr.slice(start.length).trimEnd();
}

const SMALL = `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "small",
  parameters: { starts: integer({ default: 1, min: 1, max: 2, meaning: "initial states" }) },
  model(m, p) {
    const nodes = m.orderedIds("node", 2);
    const value = m.cell("value", 0);
    const link = m.perPair("link", [nodes, nodes], (a, b) => a.name + b.name);
    const state = m.cell("state", "a variable");
    if (p.starts === 2) m.initial((s) => [s, s.set(value, 5)]);
    const tries = m.budget("tries", 1);
    m.action("Add", {}, (s) => s.set(value, s.get(value) + 1));
    m.action("Draw", {}, (s) => [s.set(value, 10), s.set(value, 20)]);
    m.action("Try", {}, (s) => s.spend(tries));
    m.action("Throw", {}, (s) => { if (s.get(value) === 2) throw new Error("two"); return undefined; });
    m.constraint("Few", (s) => s.get(value) < 30);
    m.invariant("NotOne", (s) => s.get(value) !== 1, { meaning: "one is wrong" });
    m.stepProperty("NoJump", (a, b) => b.get(value) - a.get(value) < 20);
    m.reachable("Ten", (s) => s.get(value) === 10);
  },
});
`;
beforeAll(() => {
  scratch.write("small.ts", SMALL);
  scratch.write("hanging.ts", HANGING);
});

const HANGING = `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "hanging",
  parameters: {},
  model(m) {
    const value = m.cell("value", 0);
    const other = m.cell("other", 0);
    m.action("Hang", {}, (s) => { if (s.get(value) === 3) for (;;); return undefined; });
    m.action("Count", {}, (s) => s.set(other, s.get(other) + 1));
    m.action("Add", {}, (s) => s.get(value) < 3 ? s.set(value, s.get(value) + 1) : undefined);
  },
});
`;

test("the session in docs/commands/SCENARIOS.md matches the real output", async () => {
  const file = join(ROOT, "docs/commands/SCENARIOS.md");
  const text = readFileSync(file, "utf8");
  const session = /^```console\n\$ npx dscheck repl (.+)\n([\s\S]*?)^```$/m;
  const [, words = "", printed = ""] = session.exec(text) ?? [];
  const commands = [...printed.matchAll(/^> (.*)$/gm)].map(([, command]) => command!);
  expect(commands.length).toBeGreaterThan(3);
  const { code, stdout, stderr } = repl(words.split(" "), commands, ROOT);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  const fresh = text.replace(session, () => `\`\`\`console\n$ npx dscheck repl ${words}\n${stdout}\`\`\``);
  await expect(fresh).toMatchFileSnapshot(file);
});

describe("steps", () => {
  test("are taken by number, by text or by a unique name, and can be undone", () => {
    const [big, pour, back, again, start] = answers(
      [DIE_HARD],
      ["2", "BigToSmall", "back", "FillBig", "goto 0"],
    ) as [string, string, string, string, string];
    expect(big).toMatch(/^ {6}1 {2}FillBig\n {9}big {2}0 -> 5\n\n {2}1 {2}FillSmall {3}small 0 -> 3\n/);
    expect(pour).toContain("EmptySmall  small 3 -> 0\n");
    expect(back).toMatch(/^after step 1, FillBig\n/);
    expect(again).toContain("(changes nothing)");
    expect(start).toMatch(/^at the initial state\n/);
    const [ask] = answers([PING, "--nodes", "2"], ["Ask( n1 )", "Answer"]);
    expect(ask).toContain("  Answer(n1->n2)  ");
  });

  test("report violations, errors, goals and bounds when the path reaches them", () => {
    const [one, two, ten] = answers(["small.ts"], ["Add", "Add", "until Ten", "Try"]) as [
      string,
      string,
      string,
    ];
    expect(one).toContain(
      "Invariant NotOne is violated after 1 step (small.ts:17)\n  one is wrong\nNotOne read these values:\n",
    );
    expect(two).toContain("Action Throw threw after 2 steps (small.ts:15)\n  two\n");
    expect(two).not.toContain("NotOne is violated");
    expect(ten).toContain("\nReached: Ten\n");
  });

  test("that are disabled or ambiguous give an error of one line", { tags: "costly" }, () => {
    expect(failure(["small.ts"], ["Draw"])).toMatch(
      /^Draw is ambiguous; type a step number: 2 \(Draw outcome 1\) or 3 \(Draw outcome 2\)$/,
    );
    expect(failure(["small.ts"], ["Try", "Try"])).toBe(
      'Try is not enabled in this state; type "steps" to list the enabled steps',
    );
    expect(failure([DIE_HARD], ["7"])).toBe("there is no step 7; choose 1 to 6");
    expect(failure([DIE_HARD], ["back"])).toBe("cannot go back: no step has been taken yet");
    expect(failure([DIE_HARD], ["1", "goto 2"])).toBe("the path has 1 step; there is no step 2");
  });

  test("begin with the choice of an initial state, where there are several", () => {
    const words = ["small.ts", "--set", "starts=2"];
    const [picked, value] = answers(words, ["2", "value"]);
    expect(picked).toContain("0  initial state");
    expect(value).toBe("5");
    expect(failure(words, ["value"])).toBe("there is no state yet; pick an initial state first");
  });
});

describe("expressions", () => {
  test("can name the model's declarations, as a trace or the spec writes them", () => {
    const asked: [string, string][] = [
      ["value", "0"],
      ["tries", "1"],
      ["(state)", '"a variable"'],
      ["link[n1][n2]", "n1n2"],
      ["s.get(link, n1, n2)", "n1n2"],
      ["s.get(value)", "0"],
      ["nodes.filter((i) => i !== n1)", "{n2}"],
      ["p.starts", "1"],
      ["NotOne && !Ten", "true"],
      ["{ a: [n1] }", "{a: [n1]}"],
      ["(value as number)!", "0"],
      ["undefined", "undefined"],
    ];
    expect(
      answers(
        ["small.ts"],
        asked.map(([text]) => text),
      ),
    ).toEqual(asked.map(([, answer]) => answer));
  });

  test("see networks as their messages, and interchangeable ids by their names", () => {
    const [, size, to, sent, box, name] = answers(
      [PING, "--nodes", "2"],
      ["Ask(n1)", "net.size", "net[n2].size", "net.get(n1).size", "s.mailbox(net, n2).size", '"at " + n1'],
    );
    expect([size, to, sent, box, name]).toEqual(["1", "1", "0", "1", '"at n1"']);
  });

  test("keep defined values and functions after further steps", () => {
    const all = answers(
      [DIE_HARD],
      ["const old = big", "sum = () => small + big", "FillBig", "old", "sum()"],
    );
    expect(all.slice(3)).toEqual(["0", "5"]);
  });

  test.each([
    [
      "value = 3",
      "cannot assign to value, because the spec defines this name; to store a value, use another name; to change the state, take a step",
    ],
    ["s.set(value, 3)", "an expression cannot change the state; take a step instead"],
    ["vaule", "vaule is not defined; did you mean value?"],
    ["1 +", "1 +: Unexpected end of file"],
    ["if (value) 3", "if (value) 3: this is not an expression"],
    [
      "await value",
      "await value: await is only valid in async functions and the top level bodies of modules",
    ],
    ["value.x.y", "TypeError: Cannot read properties of undefined (reading 'y')"],
    [
      "NoJump",
      "NoJump is a step property and cannot be evaluated in a single state; the repl reports any step that violates it",
    ],
  ])("%s gives an error of one line", (text, line) => {
    expect(failure(["small.ts"], [text])).toBe(line);
  });
});

describe("until", () => {
  test("takes a shortest path", () => {
    const [way] = answers([DIE_HARD], ["until big === 4"]);
    expect(way).toMatch(/\n {6}6 {2}BigToSmall\n[\s\S]*\nInvariant BigIsNot4 is violated after 6 steps/);
    expect(answers([DIE_HARD], ["until big === 0"])).toEqual([
      "The expression is already true in this state.",
    ]);
  });

  test("reports an unreachable condition, a limit, and an invalid result", { tags: "costly" }, () => {
    expect(failure([DIE_HARD], ["until big === 6"])).toBe(
      "the expression is false in every state that is reachable from here (16 states)",
    );
    expect(failure([DIE_HARD, "--max-states", "5"], ["until big === 4"])).toMatch(
      /^no matching state was found in 5 states, up to 2 steps from here; the state limit was reached\. /,
    );
    expect(failure([DIE_HARD], ["until big"])).toBe(
      "until big: the expression must be true or false, but it is of type number",
    );
  });
});

describe("saving and loading paths", () => {
  test("a saved path is replayed, and begins a session", { tags: "costly" }, () => {
    const [, , saved] = answers(
      [DIE_HARD],
      ["FillBig", "BigToSmall", "save two.yaml", "until big === 4", "save four.yaml"],
    );
    expect(saved).toBe("Saved 2 steps to two.yaml. To replay: npx dscheck replay two.yaml");
    const { code, stdout } = dscheck(["replay", "four.yaml"], scratch.directory);
    expect(stdout).toContain("violated:BigIsNot4: met");
    expect(code).toBe(0);
    expect(answers(["two.yaml"], ["big"])).toEqual(["2"]);
  });

  test("a counterexample and a link can each begin a session", { tags: "costly" }, () => {
    scratch.write("report.json", dscheck([DIE_HARD, "--format", "json"], scratch.directory).stdout);
    expect(answers(["report.json"], ["big", "back", "big"])).toMatchObject(["4", expect.anything(), "5"]);
    const [, link] = answers([DIE_HARD], ["FillBig", "link"]) as [string, string];
    const [, at] = /--at (\S+)/.exec(link)!;
    expect(answers([DIE_HARD, "--at", at!], ["big"])).toEqual(["5"]);
  });

  test("a spec that was changed is reported once and loaded again, with the path", () => {
    const copy = scratch.write("changing.ts", SMALL);
    const script = [
      "Try",
      `process.getBuiltinModule("fs").appendFileSync(${JSON.stringify(copy)}, "// changed")`,
      "value",
      "reload",
      "tries",
    ];
    const [, changed, value, reloaded, tries] = answers(["changing.ts"], script);
    expect(changed).toContain('The spec has changed on disk; type "reload" to load it.');
    expect(value).toBe("0");
    expect(reloaded).toMatch(/^Reloaded\.\nafter step 1, Try\n/);
    expect(tries).toBe("0");
  });
});

test("a script ends at the first command that fails, and may have comments and an end", () => {
  const { code, stdout, stderr } = repl([DIE_HARD], ["// first", "", "big", "nope", "small"]);
  expect(stdout).toMatch(/\n> \/\/ first\n> \n> big\n0\n> nope\n$/);
  expect(stderr).toBe('dscheck: line 4: nope is not defined; type "state" to list the variables\n');
  expect(code).toBe(1);
  expect(repl([DIE_HARD], ["quit", "nope"]).code).toBe(0);
});

test("a variable hides the short form of a command, and its full name before an operator", () => {
  const model = 'm.cell("q", 7); m.cell("b", 2); m.cell("steps", 4);';
  const file = scratch.write("short-names.ts", specText({ model }));
  const expressions = ["q", "b", "b + 1", "steps + 1", "(steps)"];
  const printed = answers([file], [...expressions, "steps", "Switch", "Switch", "back", "on", "b 1", "on"]);
  expect(printed.splice(0, expressions.length)).toEqual(["7", "2", "3", "5", "4"]);
  const [steps, , , , afterBack, , afterShortBack] = printed;
  expect(steps).toContain("Switch");
  expect([afterBack, afterShortBack]).toEqual(["true", "false"]);
});

describe("code that never returns", { tags: "costly" }, () => {
  const isEnded =
    /^interrupted.*; your steps are kept, but the values that you stored with NAME = EXPRESSION are lost$/;

  test.each([
    ["a function of the spec", "hanging.ts", ["Add", "Add"], "Add", isEnded, "value", "2"],
    ["an expression", "hanging.ts", ["Add"], "(() => { for (;;); })()", isEnded, "value", "1"],
    [
      "a long search",
      RAFT,
      ["Timeout(n1)"],
      "until false",
      /^no matching state was found in .*; the search was interrupted$/,
      "elections",
      "1",
    ],
  ])("%s is interrupted, and the path is kept", async (_, file, before, text, message, question, answer) => {
    // What is built, because its threads are.
    const { beginSession } = (await import(
      join(ROOT, "dist/cli/repl/session.js")
    )) as typeof import("../../../src/cli/repl/session.ts");
    let printed = "";
    const beginning = {
      file: resolve(scratch.directory, file),
      options: checkOptions({}, "command"),
      at: null,
    };
    await using walk = await beginSession(beginning, async (text) => {
      printed += text;
    });
    for (const line of before) await walk.run(line);
    const ended = walk.run(text);
    setTimeout(() => walk.interrupt(), 300);
    await expect(ended).rejects.toThrow(message);
    printed = "";
    await walk.run(question);
    expect(printed).toBe(`${answer}\n`);
  });
});

test("an error of the spec has its own exit code", () => {
  scratch.write("rule.ts", SMALL.replace("s.spend(tries)", "{ s.set(value, 1); return s.spend(tries); }"));
  const { code, stderr } = repl(["rule.ts"], ["value"]);
  expect(stderr).toMatch(/^dscheck: rule\.ts:14: action Try: creates a new state and discards it[^\n]*\n$/);
  expect(code).toBe(78);
});

test("no temporary file is left", () => {
  expect(readdirSync(join(scratch.directory, "tmp"))).toEqual([".keep"]);
});

test("a script takes a step of a former model only if a parameter selects that model", () => {
  const model = `if (m.isModelOf("0.6.0")) m.action("Reset", {}, (s) => s.get(on) && s.set(on, false));`;
  const script = (...words: string[]) =>
    repl([scratch.write("former.ts", specText({ model })), ...words], ["Switch", "Reset"]);
  expect(script().stderr).toContain("line 2: Reset is not defined");
  expect(script("--set", "model-of=0.6.0").code).toBe(0);
});
