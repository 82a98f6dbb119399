/** One of the two versions that `dscheck diff` compares, with the thread that loads its spec. */

import { EXIT, InternalError, UserError } from "../../base/errors.ts";
import { interrupted } from "../../base/os/interrupt.ts";
import { displayPath } from "../../base/os/paths.ts";
import { DoubtLog } from "../../check/doubts/doubt-log.ts";
import { exitCodeOf } from "../../check/errors/exit-code.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { preparingLimits } from "../../check/load/thread-limits.ts";
import type { GivenDoubtPolicy, RawOptions } from "../../check/options/options.ts";
import { type CommandHooks, runCheck } from "../../check/run/check.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { judgementOf } from "../../report/conclusion.ts";
import type { Doubt } from "../../report/doubts.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { DeclarationTexts } from "./declared-texts.ts";
import type { GivenParameters } from "./diff-worker.ts";

export type VersionName = "old" | "new";

export interface VersionSource {
  readonly side: VersionName;
  /** The spec file to load. */
  readonly path: string;
  /** The name shown to the user: a path, or git's `REVISION:path`. */
  readonly name: string;
  /** For a version from git, `path` is the checkout directory and `name` is the revision. Null for a plain file. */
  readonly root: { readonly path: string; readonly name: string } | null;
}

export interface CheckedVersion extends Pick<FinishedRun, "run" | "result"> {
  readonly code: DeclarationTexts;
  /** The values that were asked for. `run` may describe another size. */
  readonly values: RunInfo["parameters"];
}

type Thread = SpecThread<typeof import("./diff-worker.ts")>;

export type VersionThread = ReturnType<typeof versionThread>;

/** Errors start with `label`, which is for example `the old version (HEAD:specs/raft.ts)`. */
export function versionThread(
  source: VersionSource,
  {
    notePolicy,
    secondsMax = null,
  }: { readonly notePolicy: GivenDoubtPolicy | undefined; readonly secondsMax?: number | null },
  label = `the ${source.side} version (${source.name})`,
) {
  const log = new DoubtLog(notePolicy);
  const onDoubt = (doubt: Doubt): void => log.add(renamed(doubt) as Doubt);
  const thread: Thread = new SpecThread(new URL("./diff-worker.js", import.meta.url), {
    onDoubt,
    limits: preparingLimits(secondsMax),
  });
  /** Calls a function of diff-worker.ts. */
  const call: Thread["call"] = (name, ...given) => labelled(thread.call(name, ...given));
  const check = (...given: Parameters<typeof checked>) => labelled(checked(...given));
  return {
    source,
    label,
    notePolicy,
    call,
    check,
    notes: log.notes,
    [Symbol.asyncDispose]: () => thread[Symbol.asyncDispose](),
  };

  async function checked(
    given: GivenParameters,
    options: RawOptions,
    hooks: CommandHooks = {},
  ): Promise<CheckedVersion> {
    const { values: set, code } = await thread.call("declare", given);
    const raw = { continue: true, ...options, set, types: "off", strict: false, signal: interrupted };
    const { run, result, internalError } = await runCheck(source.path, raw, "program", null, hooks);
    // If the search failed, there are no behaviours to compare, so the diff ends. A violation does not end the diff.
    if (internalError !== null) throw new InternalError(internalError);
    if (result.failure !== null) throw new UserError(exitCodeOf(judgementOf(result)), result.failure.message);
    if (interrupted.aborted) throw new UserError(EXIT.interrupted, result.stopped?.message ?? "interrupted");
    return { run, result, code, values: set };
  }

  /** Awaits an answer, rewrites its temporary paths, and prefixes any UserError with the version's label. */
  async function labelled<Answer>(asked: Promise<Answer>): Promise<Answer> {
    try {
      return renamed(await asked) as Answer;
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      const message = renamed(error.message) as string;
      throw new UserError(error.code, message.startsWith(`${label}:`) ? message : `${label}: ${message}`);
    }
  }

  /** Replaces temporary paths in all strings of `value` with git's `REVISION:path`. */
  function renamed(value: unknown): unknown {
    const { root } = source;
    if (root === null) return value;
    const directory = `${displayPath(root.path)}/`;
    const rename = (one: unknown): unknown => {
      if (typeof one === "string") return one.replaceAll(directory, `${root.name}:`);
      if (typeof one !== "object" || one === null || ArrayBuffer.isView(one)) return one;
      if (one instanceof Map) return new Map(rename([...one]) as [unknown, unknown][]);
      if (Array.isArray(one)) return one.map(rename);
      return Object.fromEntries(Object.entries(one).map(([key, member]) => [key, rename(member)]));
    };
    return rename(value);
  }
}
