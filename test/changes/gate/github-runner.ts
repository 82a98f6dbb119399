/**
 * Runs action.yml as GitHub's runner does: scripts with their variables, conditions and expressions. Steps that use other
 * actions are not run; what they would be given is returned.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { BINARY, cleanEnvironment, type Ran, ROOT } from "../../cli/binary.ts";

interface ActionStep {
  readonly id?: string;
  readonly if?: string;
  readonly uses?: string;
  readonly run?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly with?: Readonly<Record<string, string | boolean>>;
  readonly "working-directory"?: string;
}

const action = parse(readFileSync(join(ROOT, "action.yml"), "utf8")) as {
  readonly inputs: Readonly<Record<string, { readonly default: string }>>;
  readonly outputs: Readonly<Record<string, { readonly value: string }>>;
  readonly runs: { readonly steps: readonly ActionStep[] };
};

/** How the action runs dscheck unless it is told otherwise. */
export const DEFAULT_COMMAND = action.inputs.command!.default;

/** A step that uses another action. */
export interface Used {
  /** Without its revision. */
  readonly action: string;
  readonly with: Readonly<Record<string, string>>;
}

export interface ActionRun extends Ran {
  readonly summary: string;
  readonly outputs: Readonly<Record<string, string>>;
  readonly used: readonly Used[];
  /** What the scripts of all steps printed. */
  readonly printed: string;
}

export interface Job {
  /** Where the repository is. */
  readonly directory: string;
  /** The target branch of a pull request. */
  readonly baseRef?: string;
  /** The position in a matrix. */
  readonly index?: number;
  /** What steps have put into `$GITHUB_ENV`; uses in one job share it. */
  readonly environment?: Record<string, string>;
}

export function runAction(inputs: Readonly<Record<string, string>>, job: Job): ActionRun {
  const { directory, baseRef = "", index = 0, environment = {} } = job;
  const given: Readonly<Record<string, string>> = {
    ...Object.fromEntries(Object.entries(action.inputs).map(([name, input]) => [name, input.default])),
    command: `${process.execPath} ${BINARY}`,
    ...inputs,
  };
  for (const name of Object.keys(given))
    if (!(name in action.inputs)) throw new Error(`action.yml has no input ${name}`);
  const known = new Map<string, string | number>([
    ...Object.entries(given).map(([name, value]) => [`inputs.${name}`, value] as const),
    ["strategy.job-index", index],
    ["github.job", "specs"],
    ["github.run_id", "7"],
    ["github.run_attempt", "1"],
    ["runner.os", "Linux"],
  ]);
  const files = join(directory, "node_modules", ".runner");
  mkdirSync(files, { recursive: true });
  const file = (name: string): string => join(files, name);
  let ended: Ran = { code: 0, stdout: "", stderr: "" };
  let [summary, printed] = ["", ""];
  const used: Used[] = [];
  for (const { id, run, uses, env = {}, with: options = {}, ...step } of action.runs.steps) {
    if (!isMet(step.if, known, ended.code === 0)) continue;
    if (uses !== undefined) {
      const filled = Object.entries(options).map(([name, value]) => [name, text(String(value), known)]);
      used.push({ action: uses.replace(/@.*/, ""), with: Object.fromEntries(filled) });
      continue;
    }
    for (const name of ["summary", "output", "env"]) writeFileSync(file(name), "");
    writeFileSync(file("script.sh"), text(run ?? "", known));
    const { status, stdout, stderr } = spawnSync(
      "bash",
      ["--noprofile", "--norc", "-eo", "pipefail", file("script.sh")],
      {
        cwd: join(directory, text(step["working-directory"] ?? ".", known)),
        env: {
          ...cleanEnvironment(),
          GITHUB_ACTIONS: "true",
          GITHUB_WORKSPACE: directory,
          GITHUB_BASE_REF: baseRef,
          GITHUB_EVENT_NAME: "",
          GITHUB_STEP_SUMMARY: file("summary"),
          GITHUB_OUTPUT: file("output"),
          GITHUB_ENV: file("env"),
          ...environment,
          ...Object.fromEntries(Object.entries(env).map(([name, value]) => [name, text(value, known)])),
        },
        encoding: "utf8",
      },
    );
    printed += stdout;
    for (const [name, value] of assignments(file("output"))) known.set(`steps.${id}.outputs.${name}`, value);
    Object.assign(environment, Object.fromEntries(assignments(file("env"))));
    if (id !== "check") continue;
    ended = { code: status, stdout, stderr };
    summary = readFileSync(file("summary"), "utf8");
  }
  const outputs = Object.entries(action.outputs).map(([name, { value }]) => [name, text(value, known)]);
  return { ...ended, summary, outputs: Object.fromEntries(outputs), used, printed };
}

function assignments(file: string): [string, string][] {
  const lines = readFileSync(file, "utf8").split("\n");
  return lines
    .filter((line) => line !== "")
    .map((line) => [line.slice(0, line.indexOf("=")), line.slice(line.indexOf("=") + 1)]);
}

type Known = ReadonlyMap<string, string | number>;

function isMet(condition: string | undefined, known: Known, succeeded: boolean): boolean {
  if (condition === undefined) return succeeded;
  const expression = condition.replace(/^\$\{\{|\}\}$/g, "");
  return Boolean(valueOf(expression, known)) && (succeeded || expression.includes("cancelled()"));
}

function text(template: string, known: Known): string {
  return template.replaceAll(/\$\{\{(.*?)\}\}/g, (_, expression: string) =>
    String(valueOf(expression, known)),
  );
}

/** The value of an expression that is made of contexts, texts, comparisons, `&&`, `||` and `!cancelled()`. */
function valueOf(expression: string, known: Known): unknown {
  const either = expression.split("||").map((part) => part.trim());
  let value: unknown = "";
  for (const part of either) {
    value = part.split("&&").reduce<unknown>((before, next) => before && termOf(next.trim(), known), true);
    if (value) return value;
  }
  return value;
}

function termOf(term: string, known: Known): unknown {
  if (term === "!cancelled()") return true;
  const [, left, operator, right] = /^(\S+) (==|!=) (\S+)$/.exec(term) ?? [];
  if (operator !== undefined) return (termOf(left!, known) === termOf(right!, known)) === (operator === "==");
  const quoted = /^'([^']*)'$/.exec(term);
  if (quoted !== null) return quoted[1];
  if (!/^[a-z][\w-]*(\.[\w-]+)+$/.test(term))
    throw new Error(`an expression that is not known here: ${term}`);
  return known.get(term) ?? "";
}
