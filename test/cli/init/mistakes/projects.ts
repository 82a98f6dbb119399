/** The projects that `dscheck init` writes, each with its seeded mistakes. */
import { type Starter, startOf } from "../../../../src/cli/init/start.ts";
import type { Scratch } from "../../binary.ts";
import { type Mistake, type Mistakes, withEdits } from "./mistake.ts";
import { PAPER_MISTAKES } from "./papers.ts";
import { LOCK_MISTAKES, PATTERN_MISTAKES } from "./small.ts";

export interface SeededProject {
  readonly id: string;
  readonly start: Starter;
  readonly mistakes: Mistakes;
}

/** The mistakes by the value of `--pattern`. */
export const MISTAKES: Readonly<Record<string, Mistakes>> = {
  ...PAPER_MISTAKES,
  ...PATTERN_MISTAKES,
};

export const PROJECTS: readonly SeededProject[] = await Promise.all([
  seeded(undefined, LOCK_MISTAKES),
  ...Object.entries(MISTAKES).map(([pattern, mistakes]) => seeded(pattern, mistakes)),
]);

async function seeded(pattern: string | undefined, mistakes: Mistakes): Promise<SeededProject> {
  return { id: pattern ?? "lock-service", start: await startOf(pattern), mistakes };
}

/** Writes the specs of a project, and returns the path of its configuration. */
export function writeProject(scratch: Scratch, { spec, files, config }: Starter, mistake?: Mistake): string {
  for (const { path, text } of files) {
    const edits = path === (mistake?.file ?? spec) ? mistake?.edits : undefined;
    scratch.write(path, withEdits(text, edits ?? []));
  }
  return scratch.write("dscheck.config.ts", config);
}
