/** `m.implementation` with traces, failing drivers, checkpoints and the cache of `ci`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { Repository } from "../../changes/gate/repository.ts";
import { BINARY, dscheck, ROOT, Scratch } from "../../cli/binary.ts";
import { type CheckOptions, checked } from "../../support/check.ts";
import { IS_WINDOWS } from "../../support/platform.ts";
import { stillRunning } from "./processes.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const FIXTURES = join(ROOT, "test/real-code/driver/fixtures");
const SPEC = join(FIXTURES, "election.ts");
const check = (options: CheckOptions) => checked(SPEC, { workers: 2, ...options });
const forgetting = (as: string) => check({ set: { as, flaw: "forgets" }, faults: { restart: 1 } });

describe("counterexamples", () => {
  test("have the model's length, show views but no digests or wires, and can be replayed", {
    tags: "costly",
  }, async () => {
    const [model, real] = [await forgetting("model"), await forgetting("process")];
    expect([real.exitCode, real.violations[0].steps]).toEqual([12, model.violations[0].steps]);
    expect(real.violations[0].trace[0].state).toHaveProperty(
      ["server", "#map", 0],
      ["n1", { leads: false, term: 0 }],
    );
    expect(JSON.stringify(real)).not.toMatch(/hidden|opaque|wire/);
    expect(dscheck(["replay", scratch.write("report.json", JSON.stringify(real))]).code).toBe(0);
  });

  test("a crash of the library violates NoCrash, even if that is not selected", async () => {
    const { exitCode, violations } = await check({ set: { flaw: "panics" }, properties: ["OneLeader"] });
    expect([exitCode, violations[0].property, violations[0].steps]).toEqual([12, "NoCrash", 3]);
    expect(violations[0].trace[3].changed).toHaveProperty(
      ["server[n1]", "after", "crashed"],
      "a vote was not expected",
    );
  });

  test("one that only a wrong digest makes possible is refused even without the audit", () => {
    // The digest omits `parity`, so the search gives `c` only to the node that took `a`.
    const driver = `({ node, send }) => {
      let count = 0;
      let parity = 0;
      return {
        inputs: { a: () => { count++; }, b: () => { count++; parity = 1; }, c: () => { count += parity === 0 ? 10 : 20; } },
        deliver() {}, view: () => ({ count }), digest: () => "",
      };
    }`;
    const spec = scratch.write(
      "invented.ts",
      `import { defineSpec } from "dscheck";
      export default defineSpec({ name: "invented", model(m) {
        const nodes = m.orderedIds("node", 1);
        const cluster = m.implementation("server", nodes, { driver: ${driver}, network: m.network("net", nodes, { kind: "bag" }) });
        const last = m.cell("last", "");
        for (const input of ["a", "b"]) m.action(input, { i: nodes }, (s, { i }) => s.get(last) === "" && cluster.input(s.set(last, input), i, input));
        m.action("c", { i: nodes }, (s, { i }) => cluster.view(s, i).count === 1 && cluster.input(s, i, "c"));
        m.invariant("AfterB", { i: nodes }, (s, { i }) => s.get(last) !== "b" || cluster.view(s, i).count !== 11);
      } });`,
    );
    const { code, stdout } = dscheck([spec, "--no-audit", "--no-deadlock", "--workers", "1"]);
    expect([code, stdout.replace(/\s+/g, " ")]).toEqual([
      78,
      expect.stringContaining("[reset, a, c] and, after a reset, [reset, b, c]"),
    ]);
  });
});

test("the verdict says that it rests on digests, and whether they were audited", { tags: "costly" }, () => {
  const said = (...words: string[]) =>
    dscheck([SPEC, "--set", "timeouts=1", ...words]).stdout.replace(/\s+/g, " ");
  expect(said("--set", "flaw=crlf")).toContain(
    "This verdict on voter 1.0 rests on the driver's digests. Every step",
  );
  expect(said("--no-audit")).toContain("They were NOT AUDITED");
});

describe("a driver function", () => {
  const reading = (expression: string): string =>
    scratch.write(
      "reading.ts",
      `import { defineSpec } from "dscheck";
      const driver = () => {
        let count = 0;
        return { inputs: { go() { count = count < 2 ? count + 1 : ${expression}; } }, deliver() {}, view: () => ({ count }), digest: () => "" };
      };
      export default defineSpec({ name: "reading", model(m) {
        const nodes = m.orderedIds("node", 2);
        const cluster = m.implementation("server", nodes, { driver, network: m.network("net", nodes, { kind: "bag" }) });
        m.accept("never-enabled:Deliver", "the driver sends nothing");
        m.action("Go", { i: nodes }, (s, { i }) => cluster.input(s, i, "go"));
        m.invariant("Small", { i: nodes }, (s, { i }) => cluster.view(s, i).count < 3);
      } });`,
    );

  test.each([
    ["Date.now()", 0, /Assumed but not checked: the passing of time.*HOLDS/],
    ["new Date().getTime()", 0, /Assumed but not checked: the passing of time.*HOLDS/],
    ["Temporal.Now.instant().epochMilliseconds", 0, /Assumed but not checked: the passing of time.*HOLDS/],
    ["3 + Math.random()", 12, /Assumed but not checked: the values of Math.random.*VIOLATED/],
    ["(console.log(Date.now()), new Date(0).getTime())", 0, /^(?!.*Assumed).*HOLDS/],
  ])("that evaluates %s has a verdict with just its assumptions", (expression, exitCode, verdict) => {
    const { code, stdout } = dscheck([reading(expression), "--workers", "2"]);
    expect([code, stdout.replace(/\s+/g, " ")]).toEqual([exitCode, expect.stringMatching(verdict)]);
  });

  test("has a fixed clock and random source", async () => {
    expect((await check({ set: { as: "function", flaw: "clock" } })).verdict).toBe("holds-within");
  });

  test.each([
    ["timer", /left work for later \(a Timeout\)/],
    ["omits", /digest omits/],
  ])("is refused with the flaw %s", async (flaw, message) => {
    const { exitCode, error } = await check({ set: { as: "function", flaw }, faults: { restart: 1 } });
    expect([exitCode, error?.message]).toEqual([78, expect.stringMatching(message)]);
  });
});

describe.skipIf(IS_WINDOWS)("a driver that fails gives one error, and leaves no process", () => {
  test.each([
    [
      "ends",
      78,
      /ended with exit code 3; its last commands were reset, Ask from node 1\. Its standard error ends with: delivering$/,
    ],
    ["hangs", 78, /gave no answer for 3 s/],
    ["logs", 78, /must be one JSON object|answers no command/],
    ["misspells", 78, /the field "send" is unknown/],
    ["newer", 150, /"protocol" must be 1/],
  ])("%s", { tags: "costly" }, async (flaw, code, message) => {
    const PIDS = scratch.write(`${flaw}.pids`, "");
    const { exitCode, error } = JSON.parse(
      dscheck([SPEC, "--set", `flaw=${flaw}`, "--format", "json"], ROOT, { PIDS }).stdout,
    );
    expect([exitCode, error.message]).toEqual([code, expect.stringMatching(message)]);
    await expect.poll(() => stillRunning(PIDS), { timeout: 30_000 }).toEqual([]);
  });

  test("a killed dscheck leaves no process either", async () => {
    const PIDS = join(scratch.directory, "killed.pids");
    const env = { ...process.env, PIDS };
    const child = spawn(process.execPath, [BINARY, SPEC, "--set", "flaw=hangs"], { env, detached: true });
    await expect
      .poll(() => existsSync(PIDS) && stillRunning(PIDS).length, { timeout: 60_000 })
      .toBeGreaterThanOrEqual(2);
    process.kill(-child.pid!, "SIGKILL");
    await once(child, "close");
    await expect.poll(() => stillRunning(PIDS), { timeout: 30_000 }).toEqual([]);
  });
});

test("a search resumes from a checkpoint with the same counts, unless the library has changed", {
  tags: "costly",
}, async () => {
  cpSync(FIXTURES, join(scratch.directory, "own"), { recursive: true });
  const run = (...words: string[]) => dscheck([...words, "--format", "json"], scratch.directory);
  const words = ["own/election.ts", "--faults", "restart=1", "--workers", "2"];
  expect(run(...words, "--checkpoint", "saved", "--max-states", "200").code).toBe(152);
  cpSync(join(scratch.directory, "saved"), join(scratch.directory, "again"), { recursive: true });
  expect(JSON.parse(run("resume", "saved").stdout).levels).toEqual(
    (await check({ set: { as: "model" }, faults: { restart: 1 } })).levels,
  );
  expect(existsSync(join(scratch.directory, "saved"))).toBe(false);
  const driver = readFileSync(join(FIXTURES, "driver.mjs"), "utf8");
  scratch.write("own/driver.mjs", driver.replace("[flaw] = process.argv.slice(2)", 'flaw = "panics"'));
  expect(JSON.parse(run("resume", "again").stdout).error.message).toMatch(/no longer gives the answers/);
});

test("ci runs a driver process every time, and caches the result of a driver function", {
  tags: "costly",
}, () => {
  const repository = new Repository(scratch, "cached");
  cpSync(FIXTURES, repository.directory, { recursive: true });
  const checks = ["function", "process"].map((as) => ({
    spec: "election.ts",
    parameters: { as, timeouts: 1 },
  }));
  repository.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck";\nexport default defineConfig(${JSON.stringify({ checks })});`,
  );
  repository.commit("drivers");
  const cached = (...words: string[]) => repository.checks(words).map((one) => one.notRun ?? one.cached);
  expect([cached(), cached("--base", "main", "--changed-only")]).toEqual([
    [false, false],
    [true, false],
  ]);
  repository.write("voter.mjs", `${repository.read("voter.mjs")}// changed\n`);
  expect(cached()).toEqual([false, false]);
});

/** Checks one node of a driver function. `model` may use `cluster`, `nodes`, `i` (the node) and `twice` (a budget). */
async function checkSmall(driver: string, model: string): Promise<[number, string]> {
  const spec = scratch.write(
    "small.ts",
    `import { defineSpec, same, value } from "dscheck";
    export default defineSpec({ name: "small", model(m) {
      const nodes = m.orderedIds("node", 1);
      const [i] = nodes.members;
      const driver = ({ send }) => { let n = 0; return { deliver() {}, view: () => ({ n }), digest: () => "", ${driver} }; };
      const cluster = m.implementation("server", nodes, { driver, network: m.network("net", nodes, { kind: "bag" }) });
      const twice = m.budget("twice", 2);
      m.accept("never-enabled:Deliver", "most of these drivers send nothing");
      m.action("Go", (s) => cluster.input(s.spend(twice), i, "go"));
      ${model}
    } });`,
  );
  const { exitCode, error, violations } = await checked(spec, { deadlock: false });
  return [exitCode, error?.message ?? violations[0]?.property ?? "holds"];
}

describe("small drivers", () => {
  test("a view equals a value with the same fields", async () => {
    const never = 'm.invariant("NeverOne", (s) => !same(cluster.view(s, i), value({ n: 1 })));';
    expect(await checkSmall("inputs: { go: () => n++ }", never)).toEqual([12, "NeverOne"]);
  });

  test("a crash in a step that a budget disables is no violation", async () => {
    expect(await checkSmall('inputs: { go() { if (++n === 3) throw new Error("third"); } }', "")).toEqual([
      0,
      "holds",
    ]);
  });

  test("an action that tests the view after an input cannot drop a crash", async () => {
    const driver = 'inputs: { go() {}, next() { throw new Error("bad"); } }';
    const model =
      'm.action("Next", (s) => { const t = cluster.input(s, i, "next"); return cluster.view(t, i).n > 0 && t; });';
    expect(await checkSmall(driver, model)).toEqual([14, "Next"]);
  });

  test("a message arrives with its fields in order", async () => {
    const driver = `inputs: { go: () => send({ to: 1, type: "T", wire: { z: 1, a: 2 } }) },
      deliver({ wire }) { if (Object.keys(wire)[0] !== "z") throw new Error("reordered"); }`;
    expect(await checkSmall(driver, "")).toEqual([0, "holds"]);
  });

  test("data that JSON would change is refused", async () => {
    const driver = 'inputs: { go: () => send({ to: 1, type: "T", wire: Uint8Array.of(7) }) }';
    expect(await checkSmall(driver, "")).toEqual([
      78,
      expect.stringContaining('"wire" of a driver\'s data is not plain JSON'),
    ]);
  });

  test("a counter of ticks that the digest omits is found", async () => {
    expect(await checkSmall("inputs: { go: () => n++ }, view: () => ({ fired: n > 20 })", "")).toEqual([
      78,
      expect.stringContaining("digest omits"),
    ]);
  });
});
