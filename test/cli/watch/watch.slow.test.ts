/** `--watch` as a user has it: the real command, real saves, and what it prints after each. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { NO_SIGNALS } from "../../support/platform.ts";
import { BINARY, cleanEnvironment, dscheck, Scratch } from "../binary.ts";

const WAIT_MS = 20_000;

const spec = (body = ""): string => `import { defineSpec } from "dscheck";
import { last } from "./lib/last.ts";

export default defineSpec({
  name: "counter",
  parameters: {},
  model(m) {
    const count = m.cell("count", 0);
    m.action("Up", {}, (s) => (s.get(count) < last ? s.set(count, s.get(count) + 1) : undefined));
    m.action("Jump", {}, (s) => (s.get(count) === 8 ? s.set(count, 0) : undefined));
    if (last < 4) m.accept("never-enabled:Jump", "the counter ends before it can jump");
    m.final("AtEnd", (s) => s.get(count) === last);
    m.invariant("BelowFive", (s) => s.get(count) < 5);
    ${body}
  },
});
`;
const lastIs = (last: number): string => `export const last = ${last};\n`;

// 10^6 states, with a state that takes long.
const ENDLESS = `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "endless",
  parameters: {},
  model(m) {
    const cells = [0, 1, 2, 3, 4, 5].map((n) => m.cell("cell" + n, 0));
    cells.forEach((cell, n) => {
      m.action("Turn" + n, {}, (s) => {
        const end = performance.now() + 200;
        while (performance.now() < end);
        return s.set(cell, (s.get(cell) + 1) % 10);
      });
    });
  },
});
`;

/** A watch that is running; `printed` waits for a text and gives what was printed up to its line's end. */
class Watching {
  readonly scratch = new Scratch();
  readonly #temporary: string;
  #child: ChildProcess | null = null;
  #output = "";
  #read = 0;

  constructor(files: Readonly<Record<string, string>>) {
    for (const [name, text] of Object.entries(files)) this.save(name, text);
    this.#temporary = join(this.scratch.directory, "tmp");
    mkdirSync(this.#temporary);
  }

  save(name: string, text: string): void {
    this.scratch.write(name, text);
  }

  path(name: string): string {
    return join(this.scratch.directory, name);
  }

  start(...words: string[]): void {
    this.#child = spawn(process.execPath, [BINARY, ...words], {
      cwd: this.scratch.directory,
      env: { ...cleanEnvironment(), TMPDIR: this.#temporary },
    });
    for (const stream of [this.#child.stdout!, this.#child.stderr!])
      stream.setEncoding("utf8").on("data", (text: string) => {
        this.#output += text;
      });
  }

  async printed(text: string): Promise<string> {
    const start = this.#read;
    const until = Date.now() + WAIT_MS;
    for (;;) {
      const found = this.#output.indexOf(text, start);
      const end = found < 0 ? -1 : this.#output.indexOf("\n", found + text.length - 1);
      if (end >= 0) {
        this.#read = end + 1;
        return this.#output.slice(start, this.#read).replace(/\d\d:\d\d:\d\d/g, "TIME");
      }
      if (Date.now() > until) throw new Error(`no ${JSON.stringify(text)} in:\n${this.#output.slice(start)}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  /** Ctrl-C. */
  interrupt(): Promise<number | null> {
    const child = this.#child!;
    return new Promise((resolve) => {
      child.on("close", resolve);
      child.kill("SIGINT");
    });
  }

  get temporaryFiles(): string[] {
    return readdirSync(this.#temporary);
  }

  remove(): void {
    this.#child?.kill("SIGKILL");
    this.scratch.remove();
  }
}

let watching: Watching | null = null;
afterEach(() => {
  watching?.remove();
  vi.unstubAllEnvs();
});

function watch(files: Readonly<Record<string, string>>, ...words: string[]): Watching {
  watching = new Watching(files);
  watching.start("counter.ts", "--watch", "--workers", "1", ...words);
  return watching;
}

test("a file with only types is watched, and a type error is a difference", async () => {
  const last = 'import type { Last } from "./types.ts";\nexport const last: Last = 3;';
  const files = { "counter.ts": spec(), "lib/last.ts": last, "lib/types.ts": "export type Last = number;" };
  const it = watch(files, "--types", "note");
  expect(await it.printed("(Ctrl-C to stop)")).toContain("counter.ts and 2 files");
  it.save("lib/types.ts", "export type Last = 4;");
  expect(await it.printed("Changed: ")).toMatch(/lib\/last.ts:2: .*type errors 0 -> 1/s);
});

test("a watch searches the sizes of the spec, and a save cancels them", async () => {
  vi.stubEnv("DSCHECK_ONE_MODEL", "");
  const sized = (body: string): string =>
    spec(body)
      .replace("defineSpec }", "defineSpec, flag }")
      .replace("parameters: {},", 'parameters: { bug: flag({ default: false, meaning: "a bug" }) },')
      .replace("model(m)", "checks: [{ parameters: { bug: true } }], model(m, p)");
  const endless = 'if (p.bug) m.invariant("Endless", () => { console.log("begun"); for (;;); });';
  const it = watch({ "counter.ts": sized(endless), "lib/last.ts": lastIs(3) });
  await it.printed("begun");
  it.save("counter.ts", sized('m.invariant("Low", (s) => !p.bug || s.get(count) < 2);'));
  expect(await it.printed("(Ctrl-C to stop)")).toMatch(/counter.ts changed.*Low.*bug=true/s);
});

test("a file that a spec in TLA+ reads is watched, also while it is missing", async () => {
  const it = new Watching({
    "M.tla": '---- MODULE M ----\nEXTENDS Json\nASSUME JsonDeserialize("data.json")\n====',
    "M.cfg": "",
  });
  watching = it;
  it.start("M.tla", "--watch", "--workers", "1");
  expect(await it.printed("(Ctrl-C to stop)")).toContain("there is no file data.json");
  it.save("data.json", "true");
  expect(await it.printed("HOLDS")).toContain("data.json changed");
});

test("each save gives the report and one line of differences; errors are a line; Ctrl-C ends with 0", {
  tags: "costly",
}, async () => {
  const it = watch({ "counter.ts": spec(), "lib/last.ts": lastIs(3) });
  const first = await it.printed("(Ctrl-C to stop)");
  expect(first).toContain("Verdict   HOLDS: every property holds in every reachable state");
  expect(first).toContain("States    4 generated, 4 distinct, 0 queued");
  expect(first).toContain("Watching counter.ts and 1 file that it imports (Ctrl-C to stop)");

  it.save("lib/last.ts", lastIs(9));
  const violated = await it.printed("Changed: ");
  expect(violated).toMatch(/^\nTIME {2}lib\/last\.ts changed\ncounter {2}counter.ts\n/);
  expect(violated).toContain("     5  Up\n         count  4 -> 5\n");
  expect(violated).toMatch(/VIOLATED.*\n\nChanged: verdict holds -> violated\n$/s);

  it.save("lib/last.ts", `// a comment\n${lastIs(9)}`);
  expect(await it.printed("the same as before")).toContain("VIOLATED: invariant BelowFive after 5 steps");

  it.save("lib/last.ts", "export const last = ;\n");
  expect(await it.printed("dscheck: ")).toBe(`
TIME  lib/last.ts changed
dscheck: lib/last.ts:1:21: Unexpected ";"
`);

  it.save("lib/last.ts", lastIs(4));
  const repaired = await it.printed("Changed: ");
  expect(repaired).toContain("Action Jump is never enabled");
  expect(repaired).toMatch(/IN DOUBT.*\n\nChanged: verdict violated -> /s);
  expect(repaired).not.toContain("Unexpected");

  if (NO_SIGNALS) return;
  expect(await it.interrupt()).toBe(0);
  expect(it.temporaryFiles).toEqual([]);
});

test("files that are replaced by renaming, removed, and made again are still watched; so are new imports", {
  tags: "costly",
}, async () => {
  const it = watch({ "counter.ts": spec(), "lib/last.ts": lastIs(3) }, "--quiet");
  await it.printed("(Ctrl-C to stop)");
  for (const last of [2, 1]) {
    it.save("lib/last.ts.new", lastIs(last));
    renameSync(it.path("lib/last.ts.new"), it.path("lib/last.ts"));
    expect(await it.printed("Changed: ")).toContain(`depth ${last + 1} -> ${last};`);
  }
  rmSync(it.path("lib"), { recursive: true });
  expect(await it.printed("dscheck: ")).toContain('counter.ts:2:22: Could not resolve "./lib/last.ts"');
  it.save("lib/last.ts", 'export { last } from "./deep/er.ts";\n');
  await it.printed('dscheck: lib/last.ts:1:22: Could not resolve "./deep/er.ts"');
  it.save("lib/deep/er.ts", lastIs(2));
  expect(await it.printed("Changed: ")).toContain("depth 1 -> 2;");
  it.save("lib/deep/er.ts", lastIs(3));
  expect(await it.printed("Changed: ")).toContain("depth 2 -> 3;");
});

test("reports added and removed properties and actions, and actions that an edit has disabled", {
  tags: "costly",
}, async () => {
  const it = watch({ "counter.ts": spec(), "lib/last.ts": lastIs(8) }, "--quiet", "--continue");
  await it.printed("(Ctrl-C to stop)");
  it.save("lib/last.ts", lastIs(6));
  expect(await it.printed("Changed: ")).toContain("Jump enabled -> never enabled");
  it.save("counter.ts", spec('m.invariant("BelowTen", (s) => s.get(count) < 10);'));
  const told = await it.printed("Changed: ");
  expect(told).toContain("counter.ts changed\n");
  expect(told).toContain("BelowTen none -> holds\n");
});

test("a save during a run ends that run and starts again", { tags: "costly" }, async () => {
  const it = watch({ "counter.ts": ENDLESS }, "--no-audit");
  await new Promise((resolve) => setTimeout(resolve, 1500));
  it.save("counter.ts", spec());
  it.save("lib/last.ts", lastIs(2));
  const first = await it.printed("(Ctrl-C to stop)");
  expect(first).toContain("counter.ts changed\n");
  expect(first).toContain("Verdict   HOLDS");
  expect(first).not.toContain("endless");
  it.save("counter.ts", ENDLESS);
  await it.printed("changed");
  await new Promise((resolve) => setTimeout(resolve, 1000));
  if (NO_SIGNALS) return;
  expect(await it.interrupt()).toBe(0);
  expect(it.temporaryFiles).toEqual([]);
});

test("a spec that does not load at first, or never finishes loading, is watched until it does", {
  tags: "costly",
}, async () => {
  const it = watch({ "counter.ts": "export default 1;\n" });
  await it.printed("dscheck: counter.ts: the default export is not a spec");
  await it.printed("Watching counter.ts (Ctrl-C to stop)");
  it.save("counter.ts", "await new Promise(() => {});\nexport default 1;\n");
  await it.printed("dscheck: counter.ts: the file never finishes loading");
  it.save("lib/last.ts", lastIs(2));
  it.save("counter.ts", spec());
  expect(await it.printed("Verdict ")).toContain("Verdict   HOLDS");
});

test("options that are about one run's files or exit code are refused, as are wrong ones", () => {
  const scratch = new Scratch();
  scratch.write("counter.ts", spec());
  const refused = (...words: string[]): string => {
    const { code, stdout, stderr } = dscheck(["counter.ts", "--watch", ...words], scratch.directory);
    // As JSON the error is a document, too.
    expect([code, words.includes("json") || stdout === ""]).toEqual([151, true]);
    return stderr;
  };
  const why = "cannot be combined with --watch, which only repeats a plain check; remove one";
  expect(refused("--format", "json")).toContain(`--format json ${why}`);
  expect(refused("--report", "json=out.json")).toBe(`dscheck: --report ${why}\n`);
  expect(refused("--expect", "holds")).toBe(`dscheck: --expect ${why}\n`);
  expect(refused("--workers", "none")).toBe('dscheck: --workers: "none" is not a whole number\n');
  const { code, stderr } = dscheck(["no.ts", "--watch"], scratch.directory);
  expect([code, stderr]).toEqual([150, "dscheck: no.ts: there is no such file\n"]);
  scratch.remove();
});

test("a partly written file does not end the watch", { tags: "costly" }, async () => {
  const it = watch({ "counter.ts": spec(), "lib/last.ts": lastIs(3) }, "--quiet");
  await it.printed("(Ctrl-C to stop)");
  writeFileSync(it.path("lib/last.ts"), "");
  await new Promise((resolve) => setTimeout(resolve, 30));
  writeFileSync(it.path("lib/last.ts"), lastIs(2));
  expect(await it.printed("Changed: ")).toContain("depth 3 -> 2;");
});
