/** How a checkpoint stores the plan of its search. The compiler demands a row for each field of a plan. */
import { statesMaxWithMessages } from "../plan/next-plan.ts";
import type { Plan } from "../plan/plan.ts";
import type { Manifest, PlanMarks } from "./checkpoint-file.ts";

interface StoredField<Value> {
  /** Returns fields of the manifest. Absent if another row or `schemaOf` writes what `read` needs. */
  readonly write?: (plan: Plan) => PlanMarks;
  /** `first` is the first plan of the check that resumes. */
  readonly read: (manifest: Manifest, first: Plan) => Value;
}

interface NotStored {
  readonly notStoredBecause: string;
}

const FROM_OPTIONS = { notStoredBecause: "the options of the check give it" };
const OF_REDUCE = { notStoredBecause: "only --reduce changes it, and that writes no checkpoints" };

export const STORED_PLAN: { readonly [Field in keyof Plan]: StoredField<Plan[Field]> | NotStored } = {
  asked: FROM_OPTIONS,
  method: FROM_OPTIONS,
  shortcutsOff: { notStoredBecause: "it changes the parameters, which the manifest's `about` has" },
  history: { notStoredBecause: "a report lists the attempts of one run" },
  givenUp: {
    write: ({ givenUp: { skipIdle, symmetry } }) => ({
      ...(symmetry && { symmetryOff: symmetry }),
      ...(skipIdle !== undefined && { idleOff: skipIdle }),
    }),
    read: ({ idleOff, symmetryOff }) => ({ skipIdle: idleOff, symmetry: symmetryOff }),
  },
  symmetry: { read: ({ symmetryOff }, first) => first.symmetry && symmetryOff === undefined },
  skipsIdle: { read: ({ idleOff }, first) => first.skipsIdle && idleOff === undefined },
  ignoreOff: { read: ({ search }) => search?.model.ignoreOff ?? [] },
  learned: { read: ({ search }) => search?.model.learned },
  splits: {
    write: ({ splits }) => (splits === "never" ? { staysWhole: true } : {}),
    read: ({ search, staysWhole }) => search?.model.plans ?? (staysWhole ? "never" : "when-large"),
  },
  statesMax: {
    write: ({ statesMax }) => (statesMax === null ? {} : { statesMax }),
    read: (manifest) => manifest.statesMax ?? missingLimit(manifest),
  },
  paths: OF_REDUCE,
  usesTester: OF_REDUCE,
  sendsEarly: OF_REDUCE,
  pileUp: OF_REDUCE,
  postponed: OF_REDUCE,
};

/** Up to 0.8.0, a checkpoint lacks the limit of a search that follows a false `m.ignore`. That search gets a new one. */
function missingLimit({ search, states }: Manifest): number | null {
  const hasFalseTest = search?.model.ignoreOff?.some(({ refusal }) => refusal !== undefined);
  return hasFalseTest ? statesMaxWithMessages(states) : null;
}

export function marksOf(plan: Plan): PlanMarks {
  const marks = Object.values(STORED_PLAN).map((row) => ("read" in row ? row.write?.(plan) : {}));
  return Object.assign({}, ...marks);
}

/** Adds the decisions that a checkpoint has stored to the first plan of its check. */
export function storedPlan(first: Plan, manifest: Manifest): Plan {
  const fields = Object.entries(STORED_PLAN).flatMap(([field, row]) =>
    "read" in row ? [[field, row.read(manifest, first)]] : [],
  );
  return { ...first, ...Object.fromEntries(fields) };
}
