/** Removes a guard from a temporary copy of specs/, and checks that copy. */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { check } from "../../../dist/index.js";
import { ROOT, Scratch } from "../../cli/binary.ts";
import { parametersOf, type Removal } from "./guard.ts";
import { RAFT_GUARDS } from "./raft.ts";
import { ZAB_GUARDS } from "./zab.ts";

const SPECS = join(ROOT, "specs");

/** All removals, by a name such as "raft.ts: the log is persistent". */
export const REMOVALS: ReadonlyMap<string, Removal> = new Map(
  [...RAFT_GUARDS, ...ZAB_GUARDS].flatMap(({ guard, removals }) =>
    removals.map((removal) => [`${removal.check.spec}: ${guard}`, removal] as const),
  ),
);

/** Returns the new text of each edited file. Throws unless every edit fits exactly one place. */
export function editedFiles({ edits }: Removal): Map<string, string> {
  const texts = new Map<string, string>();
  for (const { file, old, replacement } of edits) {
    const parts = (texts.get(file) ?? readFileSync(join(SPECS, file), "utf8")).split(old);
    if (parts.length !== 2)
      throw new Error(
        `specs/${file} has "${old}" ${parts.length - 1} times; adapt test/support/paper-guards`,
      );
    texts.set(file, parts.join(replacement));
  }
  return texts;
}

export async function expectRecordedOutcome(removal: Removal): Promise<void> {
  const { spec, parameters: _, ...options } = removal.check;
  const scratch = new Scratch();
  try {
    cpSync(SPECS, scratch.directory, { recursive: true });
    for (const [file, text] of editedFiles(removal)) scratch.write(file, text);
    // The audit would refuse some edits before their violation, because they make `m.ignore` wrong.
    const { verdict, violations, properties, error } = await check(join(scratch.directory, spec), {
      ...options,
      set: parametersOf(removal),
      audit: false,
      types: "off",
      workers: 1,
    });
    expect(error).toBeNull();
    const unreached = properties.find((one) => one.verdict === "unreached");
    const outcome = violations[0]?.property ?? unreached?.name ?? verdict;
    expect(outcome).toBe("fails" in removal ? removal.fails : "holds-within");
  } finally {
    scratch.remove();
  }
}
