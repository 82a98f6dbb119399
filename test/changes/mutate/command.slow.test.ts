/** `dscheck mutate`, on specs that are small enough to know what each change does. */
import { spawn } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { MutationReport } from "../../../src/changes/mutate/mutate.ts";
import { BINARY, cleanEnvironment, dscheck, Scratch } from "../../cli/binary.ts";
import { NO_SIGNALS } from "../../support/platform.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const LOCK = `import { defineSpec } from "dscheck";
import { more } from "./counting.ts";

export default defineSpec({
  name: "lock",
  parameters: {},
  model(m) {
    const held = m.cell("held", 0);
    const waiting = m.cell("waiting", false);
    m.action("Ask", {}, (s) => s.set(waiting, true));
    m.action("Take", {}, (s) => {
      if (s.get(held) > 0) return;
      return s.set(held, more(s.get(held))).set(waiting, false);
    });
    m.action("Give", {}, (s) => {
      if (s.get(held) < 1 && s.get(held) !== 7) return;
      return s.set(held, 0);
    });
    m.invariant("Exclusive", (s) => s.get(held) < 2 && more(s.get(held)) > s.get(held));
    m.reachable("Taken", (s) => s.get(held) === 1);
  },
});
`;
const COUNTING = `export const more = (count: number): number => count + 1;
export const unused = (count: number): number => count + 2;
`;

beforeAll(() => {
  scratch.write("lock.ts", LOCK);
  scratch.write("counting.ts", COUNTING);
  scratch.write("tmp/.keep", "");
});

const TMPDIR = join(scratch.directory, "tmp");
const mutate = (...words: string[]) => dscheck(["mutate", ...words], scratch.directory, { TMPDIR });

test("the changes that no property notices come first, with their lines; then the totals", () => {
  const { code, stdout, stderr } = mutate("lock.ts");
  expect(stderr).toBe("");
  expect(stdout).toMatchInlineSnapshot(`
    "lock.ts
        10 - m.action("Ask", {}, (s) => s.set(waiting, true));
           + m.action("Ask", {}, (s) => s);
             2 states instead of 4; 1 more change like this one

        13 - return s.set(held, more(s.get(held))).set(waiting, false);
           + return s.set(held, more(s.get(held)));
             as many states and steps as in the original spec, but some of them are different; 1 more change like this one

        16 - if (s.get(held) < 1 && s.get(held) !== 7) return;
             11 steps instead of 9

    14 changes tried: 8 noticed, 5 not noticed, 1 with no effect. Skipped 1 change
    in code that is never executed with these parameters.
    "
  `);
  expect(code).toBe(0);
  expect(readdirSync(TMPDIR)).toEqual([".keep"]);
});

describe("as JSON", () => {
  let report: MutationReport;
  beforeAll(() => {
    report = JSON.parse(mutate("lock.ts", "--format", "json").stdout);
  });
  const changed = (file: string, after: string) =>
    report.changes.find((change) => change.file === file && change.after.join("\n") === after);

  test("it has every change, and what noticed it", () => {
    expect(report).toMatchObject({
      spec: "lock",
      states: { distinct: 4 },
      notRun: 1,
      untried: 0,
      exitCode: 0,
    });
    const guard = report.changes.find(({ line, operator }) => line === 12 && operator === "guard");
    expect(guard).toEqual({
      file: "lock.ts",
      line: 12,
      operator: "guard",
      before: ["if (s.get(held) > 0) return;"],
      after: [],
      outcome: "noticed",
      noticedBy: "Exclusive",
      states: null,
      like: null,
    });
  });

  test("an unreached goal notices a change, and so does an action that is never enabled", () => {
    const { changes }: MutationReport = JSON.parse(
      mutate("lock.ts", "--no-deadlock", "--format", "json").stdout,
    );
    const noticedBy = (line: string) => changes.find(({ after }) => after.join() === line)?.noticedBy;
    expect(noticedBy("if (s.get(held) >= 0) return;")).toBe("Taken");
    expect(noticedBy("if (s.get(held) <= 1 && s.get(held) !== 7) return;")).toBe("Give is never enabled");
  });

  test("a condition that never decides anything changes no count", () => {
    expect(changed("lock.ts", "if (s.get(held) < 1) return;")?.outcome).toBe("same-counts");
  });

  test("a helper is changed for the rules alone, not for the properties that use it", () => {
    // Exclusive would fail in the first state; the rules miss a goal.
    const change = changed("counting.ts", "export const more = (count: number): number => count;");
    expect(change?.noticedBy).toBe("Taken");
  });
});

test("reports a change that leads to other states, even if their number is the same", {
  tags: "costly",
}, () => {
  // A transfer. No property says that no money is lost, or made.
  scratch.write(
    "bank.ts",
    `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "bank",
  parameters: {},
  model(m) {
    const accounts = m.scalarset("account", 2);
    const money = m.perNode("money", accounts, 1);
    const done = m.cell("done", false);
    m.action("Transfer", { from: accounts, to: accounts }, (s, { from, to }) => {
      if (s.get(done) || from === to) return;
      return s.set(done, true).update(money, from, (has) => has - 1).update(money, to, (has) => has + 1);
    });
    m.invariant("NoDebt", { i: accounts }, (s, { i }) => s.get(money, i) >= 0);
    m.final("Done", (s) => s.get(done));
  },
});
`,
  );
  const { stdout } = mutate("bank.ts");
  expect(stdout).toMatchInlineSnapshot(`
    "bank.ts
        10 - if (s.get(done) || from === to) return;
           + if (s.get(done)) return;
             3 states instead of 2

        11 - return s.set(done, true).update(money, from, (has) => has - 1).update(money, to, (has) => has + 1);
           + return s.set(done, true).update(money, from, (has) => has - 1);
             as many states and steps as in the original spec, but some of them are different; 1 more change like this one

        11 - return s.set(done, true).update(money, from, (has) => has - 1).update(money, to, (has) => has + 1);
           + return s.set(done, true).update(money, to, (has) => has + 1);
             as many states and steps as in the original spec, but some of them are different; 1 more change like this one

    9 changes tried: 4 noticed, 5 not noticed.
    "
  `);
});

test("changes that never end, or lead to ever more states, are undecided, and the others continue", {
  tags: "costly",
}, () => {
  scratch.write(
    "counter.ts",
    `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "counter",
  parameters: {},
  model(m) {
    const count = m.cell("count", 0);
    m.action("Count", {}, (s) => {
      if (s.get(count) > 3) return;
      return s.set(count, s.get(count) + 1);
    });
    m.action("Reset", {}, (s) => s.set(count, 0));
  },
});
`,
  );
  const { stdout, code } = mutate("counter.ts");
  expect(stdout).toMatchInlineSnapshot(`
    "counter.ts
         8 - if (s.get(count) > 3) return;
             undecided: no violation in the first 10,000 states (the original spec has 5)

         8 - if (s.get(count) > 3) return;
           + if (s.get(count) >= 3) return;
             4 states instead of 5

        11 - m.action("Reset", {}, (s) => s.set(count, 0));
           + m.action("Reset", {}, (s) => s.set(count, 1));
             as many states and steps as in the original spec, but some of them are different

    6 changes tried: 3 noticed, 2 not noticed, 1 undecided.
    "
  `);
  expect(code).toBe(0);
});

test.skipIf(NO_SIGNALS)("Ctrl-C prints the results so far", async () => {
  // The second change leaves a loop without an end; it says so.
  const file = scratch.write(
    "endless.ts",
    `import { writeSync } from "node:fs";
import { defineSpec } from "dscheck";
export default defineSpec({
  name: "endless",
  parameters: {},
  model(m) {
    const on = m.cell("on", false);
    m.action("Switch", {}, (s) => {
      if (s.get(on)) return;
      let left = 1;
      while (left !== 0) {
        left -= 1;
        if (left === -1) writeSync(2, "endless");
      }
      return s.set(on, true);
    });
    m.final("On", (s) => s.get(on));
  },
});
`,
  );
  const child = spawn(process.execPath, [BINARY, "mutate", file, "--workers", "1", "--format", "json"], {
    env: { ...cleanEnvironment(), TMPDIR },
  });
  let stdout = "";
  child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
    stdout += chunk;
  });
  child.stderr.once("data", () => child.kill("SIGINT"));
  const code = await new Promise((resolve) => child.on("close", resolve));
  const report = JSON.parse(stdout) as MutationReport;
  expect(report.changes.length).toBeGreaterThan(0);
  expect(report.untried).toBeGreaterThan(0);
  expect(report.exitCode).toBe(130);
  expect(code).toBe(130);
  expect(readdirSync(TMPDIR)).toEqual([".keep"]);
});

describe("wrong inputs", () => {
  const fails = (words: readonly string[], code: number, line: string): void => {
    const ran = mutate(...words);
    expect(ran).toEqual({ code, stdout: "", stderr: `dscheck: ${line}\n` });
  };

  test("a spec that does not hold", () => {
    scratch.write("fails.ts", LOCK.replace("s.get(held) < 2 &&", "s.get(held) < 1 &&"));
    fails(
      ["fails.ts"],
      1,
      "mutate requires that all properties hold before it changes the spec, but the verdict for fails.ts is violated; for details, run npx dscheck fails.ts",
    );
  });

  test("no spec, one that is not there, and an option that would have no effect", () => {
    fails([], 151, "no spec file given; run dscheck mutate FILE, or see dscheck --help");
    fails(["none.ts"], 150, "none.ts: there is no such file");
    fails(
      ["lock.ts", "--simulate"],
      151,
      "--simulate has no effect on mutate; it is an option of check, diff and reproduce",
    );
  });
});
