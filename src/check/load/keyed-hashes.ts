/**
 * Protects the hashes of environment variables before they are stored, because a variable may hold a secret.
 *
 * A checkpoint or a cache must work on another machine, so no key can be withheld from it. A stored hash therefore has
 * its own random key, which defeats precomputed tables, and comes from scrypt: each guess costs 16 MiB and tens of
 * milliseconds. That protects a password, but only delays the search for a value with few possibilities, such as a PIN.
 */
import { createHash, randomBytes, scryptSync } from "node:crypto";
import { pathOfRead } from "./data-files.ts";

type Hashes = readonly (readonly [name: string, hash: string])[];

const KEYED = /^scrypt:([0-9a-f]+):[0-9a-f]+$/;

/** The plain hash of a variable that is not set. It hides nothing, and Node.js itself reads several such variables. */
const UNSET = createHash("sha256").update("null").digest("hex");

const KEY_OF_PROCESS = randomBytes(16).toString("hex");

/** Every checkpoint of a search has the same hashes. */
const computed = new Map<string, string>();

/** Keys the hashes of the variables among `hashes`. The result is repeatable only if `key` is given, in hexadecimal. */
export function keyedHashes(hashes: Hashes, key = KEY_OF_PROCESS): Hashes {
  return hashes.map(([name, hash]) => [
    name,
    pathOfRead(name, "") === null ? keyedHash(name, hash, key) : hash,
  ]);
}

export function keyedHash(name: string, hash: string, key = KEY_OF_PROCESS): string {
  if (hash === "" || hash === UNSET || KEYED.test(hash)) return hash;
  const digest = computed.getOrInsertComputed(`${key} ${hash} ${name}`, () =>
    scryptSync(hash, `${key} ${name}`, 32).toString("hex"),
  );
  return `scrypt:${key}:${digest}`;
}

/** Whether `stored` belongs to the value with the hash `plain`. Releases before 1.0.0 stored the plain hash. */
export function isHashOf(name: string, stored: string | undefined, plain: string | undefined): boolean {
  if (stored === undefined || plain === undefined) return stored === plain;
  const key = KEYED.exec(stored)?.[1];
  return stored === (key === undefined ? plain : keyedHash(name, plain, key));
}
