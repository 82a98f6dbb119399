/** The programs of earlier releases, the outcomes that these releases gave, and how tests check and compile them. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { CheckReport } from "../../src/report/formats/json.ts";
import { dscheck, ROOT } from "../cli/binary.ts";
import { COMPILER } from "../support/compiler.ts";

export const HERE = join(ROOT, "test/compat");
export const COMPILING_MS = 300_000;

export type Values = Readonly<Record<string, string | number | boolean>>;

export interface Outcome {
  readonly verdict: string;
  readonly states: number;
  readonly depth: number;
}

export interface Recorded extends Outcome {
  readonly program: string;
  /** Parameters that are not the defaults, so that there are about a thousand states. */
  readonly set?: Values;
}

export const recorded = JSON.parse(readFileSync(join(HERE, "recorded.json"), "utf8")) as readonly Recorded[];

export function outcomeOf(file: string, set: Values): Outcome {
  const values = Object.entries(set).flatMap(([name, value]) => ["--set", `${name}=${value}`]);
  const { stdout, stderr } = dscheck([file, ...values, "--workers", "1", "--format", "json"]);
  expect(stdout, stderr).toContain('"states"');
  const { verdict, states }: CheckReport = JSON.parse(stdout);
  return { verdict, states: states.distinct, depth: states.depth };
}

/** Returns what the compiler prints for the tsconfig.json of a folder. */
export function compile(folder: string): string {
  return spawnSync(process.execPath, [...COMPILER, "-p", "."], { cwd: folder, encoding: "utf8" }).stdout;
}
