/** A spec of each kind of model, as a file and as a model. */
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { ModelKind } from "../../../../src/check/options/combinations/features.ts";
import "../../../../src/real-code/driver/implementation.ts";
import type { Spec } from "../../../../src/spec/define-spec.ts";
import { specOfTla } from "../../../../src/tla/spec.ts";
import store from "../../../real-code/driver/fixtures/store.ts";
import combined from "./spec.ts";

export const DIRECTORY = mkdtempSync(join(tmpdir(), "dscheck-combinations-"));

/** The specs by the paths of their files. */
export const SPECS = new Map<string, Spec>();

const BEHAVIOUR = String.raw`CONSTANTS nodes, Top, Ids
VARIABLES count, owner, untouched
Init == count = 0 /\ owner \in Ids /\ untouched = 0
Next == count' = (count + nodes) % (Top + 1) /\ UNCHANGED <<owner, untouched>>
Unbroken == count < Top
Safe == untouched = 0`;

const CONFIG = "CONSTANTS nodes = 1 Top = 3 Ids = {a, b} INIT Init NEXT Next INVARIANTS Unbroken Safe";

function tlaFile(name: string, body: string, config: string): string {
  const module = {
    file: join(DIRECTORY, `${name}.tla`),
    text: `---- MODULE ${name} ----\nEXTENDS Naturals, TLC, Json\n${body}\n====\n`,
  };
  const configuration = { file: join(DIRECTORY, `${name}.cfg`), text: config };
  for (const { file, text } of [module, configuration]) writeFileSync(file, text);
  SPECS.set(module.file, specOfTla({ modules: [module], config: configuration }));
  return module.file;
}

function counter(name: string, definitions: string, config: string): string {
  return tlaFile(name, `${BEHAVIOUR}\n${definitions}`, `${CONFIG} ${config}`);
}

export const TYPESCRIPT = fileURLToPath(new URL("./spec.ts", import.meta.url));
SPECS.set(TYPESCRIPT, combined as unknown as Spec);

/** For `--known`, which needs `m.implementation`. */
export const LIBRARY = fileURLToPath(new URL("../../../real-code/driver/fixtures/store.ts", import.meta.url));
SPECS.set(LIBRARY, store as unknown as Spec);

/** It has a doubtful VIEW and a random value, for `--trust-view` and `--seed`. */
export const TLA = counter(
  "Full",
  "View == <<owner>>\nDraw == RandomElement({1, 2}) > 0",
  "VIEW View CONSTRAINT Draw",
);

export const PLAIN_TLA = counter("Plain", "Symmetry == Permutations(Ids)", "SYMMETRY Symmetry");

/** Only a bundle or a running driver shows the other two kinds. The tests of checkpoints and drivers cover them. */
export const SPEC_OF_KIND: Readonly<Record<Exclude<ModelKind, "scriptFiles" | "driver">, string>> = {
  tla: PLAIN_TLA,
  ordered: counter("Ordered", 'Few == TLCGet("distinct") < 9', "CONSTRAINT Few"),
  level: counter("Level", 'Low == TLCGet("level") < 9', "CONSTRAINT Low"),
  view: counter(
    "Viewed",
    'View == <<count, owner>>\nFew == TLCGet("distinct") > 0',
    "VIEW View POSTCONDITION Few",
  ),
  unappliedView: counter("Doubted", "View == <<owner>>", "VIEW View"),
  asksMode: counter("Asking", 'IsSearch == TLCGet("config").mode = "bfs"', "CONSTRAINT IsSearch"),
  noBehaviour: tlaFile("Assuming", "ASSUME 1 < 2", ""),
  tlaFiles: counter("Reading", 'Read == count = 9 => JsonDeserialize("d.json") = 1', "INVARIANT Read"),
  temporal: counter("Temporal", "Ends == <>(count = Top)", "PROPERTY Ends"),
};
