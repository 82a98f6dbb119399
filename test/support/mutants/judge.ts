/** Decides whether a shortcut lets a mutant pass. The spec's own parameters switch the shortcuts off, not dscheck's test. */

import { STOP } from "../../../src/engine/stop.ts";
import type { Spec } from "../../../src/spec/define-spec.ts";
import { switchNameOf } from "../../../src/spec/shortcuts/switch.ts";
import { searched as searchSets } from "../../reduce/reduced.ts";
import type { TestOptions } from "../engine.ts";
import { explore, memoryFor } from "../engine.ts";
import { checkEdited, type EditedFile, loadEdited } from "./edited-spec.ts";
import type { Subject, Values } from "./subjects.ts";

const STATES_MAX = 150_000;
const SETS_MAX = 3000;
const BYTES_MAX = 2 ** 28;

/** The width and the seed differ from those of dscheck's own test. */
const SAMPLE = { name: "sample", width: 600, seed: 7 } as const;

/**
 * "fails": the mutant fails with all shortcuts. "endless": it has too many states even with them. "survives": no search
 * fails. "revealed": it fails only without a shortcut, and the default check fails too. "hidden": that check passes.
 * "named": the mutant breaks a rule of dscheck without a shortcut, so the verdict calls that shortcut untested.
 */
export type Outcome = "fails" | "endless" | "survives" | "revealed" | "hidden" | "named";

interface Searched {
  readonly failure: string | null;
  readonly isComplete: boolean;
}

function search(spec: Spec, values: Values, options: TestOptions = {}): Searched {
  const all = { audit: false, crossCheck: false, keepGoing: false, statesMax: STATES_MAX, ...options };
  try {
    const model = spec.instantiate(spec.resolve(values));
    const run = options.method === "reduce" ? searchSets : explore;
    const { violations, properties, stop } = run(model, all, memoryFor(model, BYTES_MAX));
    const unreached = properties.find(({ verdict }) => verdict === "unreached");
    return { failure: violations[0]?.property ?? unreached?.name ?? null, isComplete: stop === STOP.none };
  } catch (error) {
    return { failure: String(error), isComplete: false };
  }
}

export async function judge(
  subject: Subject,
  mutant: EditedFile,
): Promise<{ outcome: Outcome; why?: string }> {
  const { values, reduce = false, searched, sampled } = subject;
  const spec = await loadEdited(subject.spec, mutant).catch(String);
  if (typeof spec === "string") return { outcome: "fails", why: spec };
  const reduced = search(spec, values, reduce ? { method: "reduce", statesMax: SETS_MAX } : {});
  if (reduced.failure !== null) return { outcome: "fails", why: reduced.failure };
  if (!reduced.isComplete) return { outcome: "endless" };
  for (const off of [...searched, ...sampled]) {
    const options = { deadlock: !reduce, ...(sampled.includes(off) && { kind: SAMPLE }) };
    const { failure } = search(spec, { ...values, ...off }, options);
    if (failure === null) continue;
    const why = `${failure} with ${JSON.stringify(off)}`;
    const { exitCode, shortcuts } = await checkEdited(subject.spec, mutant, {
      set: values,
      reduce,
      deadlock: !reduce,
    });
    if (exitCode !== 0) return { outcome: "revealed", why };
    const names = String(off.unreduced ?? off["shortcuts-off"]).split("+");
    const isNamed = shortcuts?.untested.some(
      ({ shortcut }) => names.includes("all") || names.includes(switchNameOf(shortcut)),
    );
    return { outcome: isNamed && failure.startsWith("RuleError") ? "named" : "hidden", why };
  }
  return { outcome: "survives" };
}
