/** The packaged specs whose rules are mutated, with the settings that switch their shortcuts off. */
import { type EditedFile, edited, mutantsOf } from "./edited-spec.ts";

export type Values = Readonly<Record<string, number | boolean | string>>;

export interface Subject {
  readonly spec: string;
  readonly mutants: () => EditedFile[];
  /** The parameters of the default check. */
  readonly values: Values;
  /** Whether that check has `--reduce`. The other searches never have it. */
  readonly reduce?: true;
  /** Changes of these parameters. `searched` gets its first levels, and `sampled` a sample of each level. */
  readonly searched: readonly Values[];
  readonly sampled: readonly Values[];
}

const unreduced = (...names: string[]): Values[] => names.map((name) => ({ unreduced: name }));

/** Only a Raft that sends refused votes, and has `steps` off, shows this mistake. */
export const candidateKeepsVotes = (): EditedFile =>
  edited(
    "raft/protocol.ts",
    "return withTerm(me, term);\n  if (!answer.granted",
    'return me.role === "candidate" ? me.set("currentTerm", term) : withTerm(me, term);\n  if (!answer.granted',
  );

export const RAFT: Subject = {
  spec: "raft.ts",
  mutants: () => [
    ...["protocol", "server", "sending", "handlers"].flatMap((name) => mutantsOf(`raft/${name}.ts`)),
    candidateKeepsVotes(),
  ],
  values: {},
  searched: [
    ...unreduced("heartbeats", "steps", "sending", "entries", "refusals"),
    { "shortcuts-off": "vote-refusals" },
    // The audit tests `ignored`. With it, the first levels of this search reach deeper.
    { "shortcuts-off": "refusals+sending+heartbeats+steps+entries+vote-refusals" },
    ...unreduced("all"),
  ],
  sampled: unreduced("ignored", "all"),
};

export const ZAB: Subject = {
  spec: "zab.ts",
  mutants: () => ["protocol", "server"].flatMap((name) => mutantsOf(`zab/${name}.ts`)),
  // The correct spec stays below this bound, but some mutants would not end without it.
  values: { maxEpoch: 3 },
  searched: [...unreduced("all"), { "shortcuts-off": "forgetting+joining+payload" }],
  sampled: [],
};

/**
 * The README's check already has the oracle off, so only `--reduce` remains to be switched. The ordering by leader has no
 * switch; GUARDS.md compares it with zab.ts, guard by guard.
 */
export const STAR: Subject = {
  spec: "plain/zab-star.ts",
  mutants: () => mutantsOf("plain/zab-star.ts", "// --- the guarantees ---"),
  values: { election: "free" },
  reduce: true,
  searched: [],
  sampled: [{ election: "free" }],
};
