/** Finds the branches of the specs that have changed since the base, and that no check has run. */
import { dirname, resolve } from "node:path";
import { groups } from "../../../base/maps.ts";
import type { Place } from "../../../engine/step/trace.ts";
import type { SpecBranch } from "../../../report/formats/report-input.ts";
import { formerPath } from "../../revisions/former-path.ts";
import { git, pathInRepository, repositoryRoot } from "../../revisions/git.ts";
import type { CiRow } from "../gate-text.ts";

export interface BranchCoverage {
  /** Where each such branch begins. A branch inside another one is omitted. */
  readonly notRun: readonly Place[];
  /** The checks that may run changed branches, but have no complete measurement. `notRun` omits their specs. */
  readonly unmeasured: readonly string[];
}

type Lines = readonly [first: number, last: number];

/** `rows` are the checks of the TypeScript specs that have changed since `commit`. */
export function branchCoverage(rows: readonly CiRow[], commit: string): BranchCoverage {
  const hasRun = new Set(branchesIn(rows).flatMap((branch) => (branch.hasRun ? keyOf(branch) : [])));
  const notRun = new Map<string, Place>();
  const unmeasured: string[] = [];
  for (const own of groups(rows, ({ file }) => file)) {
    // A failed or skipped check would leave most branches out, and the log already names it.
    if (!own.every(({ good }) => good)) continue;
    const all = branchesIn(own);
    const missed = all.filter((branch) => !hasRun.has(keyOf(branch)));
    const changed = groups(missed, ({ first }) => first.file).flatMap((some) => changedAmong(some, commit));
    const unknown = own.filter(({ input }) => input?.branches === undefined).map(({ name }) => name);
    if (unknown.length === 0) for (const branch of changed) notRun.set(keyOf(branch), branch.first);
    else if (changed.length > 0 || all.length === 0) unmeasured.push(...unknown);
  }
  return { notRun: [...notRun.values()], unmeasured };
}

function branchesIn(rows: readonly CiRow[]): SpecBranch[] {
  return rows.flatMap(({ input }) => input?.branches ?? []);
}

function keyOf({ first, last }: SpecBranch): string {
  return JSON.stringify([first, last]);
}

/** Returns the outermost changed branches of one file, in the order of its text. */
function changedAmong(branches: readonly SpecBranch[], commit: string): SpecBranch[] {
  const hunks = changedLines(branches[0].first.file, commit);
  const isChanged = ([first, last]: Lines): boolean =>
    hunks.some(([from, to]) => from <= last && first <= to);
  const outermost: SpecBranch[] = [];
  for (const branch of branches.toSorted((a, b) => order(a.first, b.first) || order(b.last, a.last))) {
    const isInside = outermost.length > 0 && order(branch.first, outermost.at(-1)!.last) <= 0;
    if (!isInside && (isChanged([branch.first.line, branch.last.line]) || isChanged(branch.conditionLines)))
      outermost.push(branch);
  }
  return outermost;
}

function order(a: Place, b: Place): number {
  return a.line - b.line || a.column - b.column;
}

/** Returns null for a new file. */
function patchOf(file: string, commit: string): string | null {
  const top = repositoryRoot(dirname(file));
  if (top === null) return null;
  const path = pathInRepository(file, top);
  const former = formerPath(path, commit, top);
  if (former === null) return null;
  const options = ["--unified=0", "--inter-hunk-context=0", "--ignore-all-space", "--text"];
  const plain = ["--no-color", "--no-ext-diff", "--no-textconv"];
  return git(["--literal-pathspecs", "diff", ...options, ...plain, `${commit}:${former}`, "--", path], top);
}

/** All lines of a new file count as changed. Deleted lines lie halfway between their neighbours. */
function changedLines(file: string, commit: string): Lines[] {
  const patch = patchOf(resolve(file), commit);
  if (patch === null) return [[1, Number.POSITIVE_INFINITY]];
  return Array.from(patch.matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))? @@/gm), ([, start, count = "1"]) => {
    const first = Number(start);
    return count === "0" ? [first + 0.5, first + 0.5] : [first, first + Number(count) - 1];
  });
}
