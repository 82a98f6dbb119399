/**
 * A repository whose specs `dscheck ci` checks: one that counts up to a limit, and a light one.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { dscheck, type Ran, type Scratch } from "../../cli/binary.ts";

const counter = (guard: string): string => `import { defineSpec, integer } from "dscheck";
import { LIMIT } from "./limits.ts";

export default defineSpec({
  name: "counter",
  parameters: { most: integer({ default: 2, min: 1, max: 9, meaning: "how far it counts" }) },
  model(m, p) {
    const count = m.cell("count", 0);
    m.action("Increment", {}, (s) => (${guard} ? s.set(count, s.get(count) + 1) : undefined));
    m.final("Counted", (s) => s.get(count) >= p.most);
    m.invariant("BelowLimit", (s) => s.get(count) <= LIMIT, { meaning: "it never exceeds the limit" });
  },
});
`;
export const GOOD = counter("s.get(count) < p.most");
export const BAD = counter("s.get(count) <= p.most");
export const INVARIANT_LINE = GOOD.split("\n").findIndex((line) => line.includes("m.invariant")) + 1;

export const LIGHT = `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "light",
  parameters: {},
  model(m) {
    const on = m.cell("on", false);
    m.action("Switch", {}, (s) => s.set(on, !s.get(on)));
    m.reachable("On", (s) => s.get(on));
  },
});
`;

export const config = (counterCheck: string): string => `import { defineConfig } from "dscheck";

export default defineConfig({
  checks: [
    { spec: "specs/light.ts", counts: { distinct: 2 } },
    { spec: "specs/counter.ts"${counterCheck}, maxSeconds: 60, maxMemory: "2GiB" },
  ],
});
`;

export class Repository {
  readonly directory: string;

  constructor(scratch: Scratch, name: string) {
    this.directory = join(scratch.directory, name);
    mkdirSync(this.directory);
    this.git("init", "-q", "-b", "main");
    this.write(".gitignore", "node_modules/\ndscheck-report/\n");
    this.write("specs/limits.ts", "export const LIMIT = 2;\n");
    this.write("specs/counter.ts", GOOD);
    this.write("specs/light.ts", LIGHT);
    this.write("dscheck.config.ts", config(""));
    this.commit("good");
  }

  write(file: string, text: string): void {
    const path = join(this.directory, file);
    mkdirSync(join(path, ".."), { recursive: true });
    writeFileSync(path, text);
  }

  read(file: string): string {
    return readFileSync(join(this.directory, file), "utf8");
  }

  commit(message: string): void {
    this.git("add", "-A");
    this.git("-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "-q", "-m", message);
  }

  git(...words: string[]): void {
    const { status, stderr } = spawnSync("git", words, { cwd: this.directory, encoding: "utf8" });
    if (status !== 0) throw new Error(`git ${words.join(" ")}: ${stderr}`);
  }

  ci(words: readonly string[] = [], environment: NodeJS.ProcessEnv = {}): Ran {
    return dscheck(["ci", ...words], this.directory, { ...OUTSIDE, ...environment });
  }

  /** The checks of the JSON document. */
  checks(words: readonly string[] = []): CheckDocument[] {
    return (JSON.parse(this.ci([...words, "--format", "json"]).stdout) as { checks: CheckDocument[] }).checks;
  }
}

export interface CheckDocument {
  readonly spec: string;
  readonly cached: boolean;
  readonly changed: boolean | null;
  readonly asExpected: boolean | null;
  readonly key: string;
  readonly notRun: string | null;
  readonly verdict: string | null;
}

/** Where this test itself runs in CI, its own environment is not that of the repositories. */
export const OUTSIDE = {
  GITHUB_ACTIONS: "",
  GITHUB_STEP_SUMMARY: "",
  GITHUB_OUTPUT: "",
  GITHUB_BASE_REF: "",
  GITHUB_EVENT_NAME: "",
};

/** What is read of a SARIF document. */
export interface SarifText {
  readonly runs: readonly [
    {
      readonly automationDetails: { readonly id: string };
      readonly tool: { readonly driver: { readonly rules: readonly { readonly id: string }[] } };
      readonly results: readonly {
        readonly ruleId: string;
        readonly ruleIndex: number;
        readonly locations: readonly { readonly physicalLocation: object }[];
      }[];
    },
  ];
}
