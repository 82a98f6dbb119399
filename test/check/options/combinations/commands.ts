/**
 * Runs a command line in this process. A test supplies the function that takes the place of the search process, so it
 * decides how far a check goes. The compiler, the signals and the threads that list, draw or walk a model are replaced too.
 */
import { rmSync } from "node:fs";
import { vi } from "vitest";
import { parseArguments, wantsJson } from "../../../../src/check/command-line/arguments.ts";
import { errorData } from "../../../../src/check/errors/error-data.ts";
import type { CheckedOptions } from "../../../../src/check/options/options.ts";
import type { CheckHooks, FinishedRun } from "../../../../src/check/run/in-this-process.ts";
import type { TypeRequest } from "../../../../src/check/types/type-request.ts";
import { checkCommand } from "../../../../src/cli/check/check-command.ts";
import { sparkCommand } from "../../../../src/cli/spark/spark-command.ts";
import { tlcCommand } from "../../../../src/cli/tlc/tlc-command.ts";
import { selectedAmong } from "../../../../src/spec/selection.ts";
import { inDirectory } from "./lines.ts";

export type Check = (path: string, options: CheckedOptions, hooks: CheckHooks) => Promise<FinishedRun>;

export interface Ran {
  exitCode: number;
  /** The message of the error that ended the command, or null. */
  error: string | null;
  /** Standard output and standard error. */
  output: string;
  isGraphDrawn: boolean;
  areTypesChecked: boolean;
}

const now = vi.hoisted(() => ({}) as { check: Check; ran: Ran; interrupt: AbortController });

vi.mock("../../../../src/check/run/process.ts", () => ({
  CheckProcess: class {
    idleBytes = null;
    check = now.check;
    async end(): Promise<void> {}
  },
}));

vi.mock("../../../../src/check/run/in-this-process.ts", () => ({
  checkHere: ((path, options, hooks) => now.check(path, options, hooks)) satisfies Check,
}));

vi.mock("../../../../src/check/load/spec-thread.ts", () => ({
  SpecThread: class {
    async call(name: string, _path: string, { search }: CheckedOptions): Promise<unknown> {
      if (name === "writeWalks") return { count: 2, missed: { actions: [], goals: [] } };
      const names = ["Unbroken", "Safe"];
      const properties = names.map((name) => ({ name, kind: "invariant" }) as const);
      return { checked: selectedAmong(properties, search.properties), names };
    }
    async callOnce(): Promise<{ text: string }> {
      now.ran.isGraphDrawn = true;
      return { text: "digraph {}" };
    }
    async [Symbol.asyncDispose](): Promise<void> {}
    interrupt(): void {}
  },
}));

vi.mock("../../../../src/check/types/check-types.ts", () => ({
  async checkTypes({ mode }: TypeRequest) {
    now.ran.areTypesChecked = true;
    return { types: { mode, mistakes: [], unresolved: [], notChecked: null }, files: [] };
  },
}));

vi.mock("../../../../src/base/os/interrupt.ts", () => ({
  get interrupted() {
    return now.interrupt.signal;
  },
  interruptible() {},
  async stopHandlingInterrupts() {},
}));

export async function run(line: readonly string[], check: Check): Promise<Ran> {
  const ran: Ran = { exitCode: 0, error: null, output: "", isGraphDrawn: false, areTypesChecked: false };
  Object.assign(now, { check, ran, interrupt: new AbortController() });
  const write = (text: unknown, done?: unknown): boolean => {
    ran.output += String(text);
    // --watch prints this after its first result.
    if (String(text).includes("Ctrl-C to stop")) now.interrupt.abort();
    if (typeof done === "function") done();
    return true;
  };
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, "write").mockImplementation(write),
  );
  try {
    ran.exitCode = await command(line);
  } catch (error) {
    const { code, message } = errorData(error);
    Object.assign(ran, { exitCode: code, error: message });
  } finally {
    for (const spy of spies) spy.mockRestore();
    rmSync(inDirectory("saved"), { recursive: true, force: true });
  }
  return ran;
}

function command(line: readonly string[]): Promise<number> {
  if (line[0] === "tlc") return tlcCommand(line.slice(1));
  const parsed = parseArguments(line.filter((word) => word !== "--resume"));
  const given = line.includes("--resume")
    ? { ...parsed, flags: new Set([...parsed.flags, "resume"]) }
    : parsed;
  return (given.command === "spark" ? sparkCommand : checkCommand)(given, wantsJson(line));
}
