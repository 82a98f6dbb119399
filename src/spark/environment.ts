/**
 * Gives a spec on an executor the environment variables of the user's machine. Other values would make it another spec.
 * Variables may hold secrets, so a value is sent only if the spec has read the variable or its code has the name.
 */
import { syncBuiltinESMExports } from "node:module";
import { environmentReads } from "../sanitizer/patches/environment-reads.ts";
import { hashOfData, recordRead } from "./data-reads.ts";

/** All variables that are set on the user's machine. The value is null if it is withheld. */
export type SentEnvironment = readonly (readonly [name: string, value: string | null])[];

/** Node.js reads these when it loads a module or prints. */
const READ_BY_NODE = ["FORCE_COLOR", "NO_COLOR", "NODE_DISABLE_COLORS", "NODE_V8_COVERAGE"];

export function isReadByNode(name: string): boolean {
  return READ_BY_NODE.includes(name);
}

/** Call this after the spec has loaded. `mentioned` has the names that occur in its code. */
export function environmentToSend(bundleFile: string, mentioned: readonly string[]): SentEnvironment {
  const sent = new Set([...environmentReads(bundleFile), ...mentioned, ...READ_BY_NODE]);
  return Object.entries(process.env).map(([name, value = ""]) => [name, sent.has(name) ? value : null]);
}

/** Replaces `process.env`. For a withheld variable, the spec gets the executor's value, which data-check.ts compares. */
export function useEnvironment(sent: SentEnvironment): void {
  const own = process.env;
  const withheld = sent.filter(([, value]) => value === null).map(([name]) => name);
  const values = Object.fromEntries(sent.map(([name, value]) => [name, value ?? ""]));
  for (const name of withheld)
    Object.defineProperty(values, name, {
      get() {
        recordRead({ kind: "variable", name, hash: hashOfData(own[name]) });
        return own[name];
      },
      set: (value) => Object.defineProperty(values, name, { value, writable: true }),
    });
  process.env = values;
  // Make `import { env } from "node:process"` see the new object.
  syncBuiltinESMExports();
}
