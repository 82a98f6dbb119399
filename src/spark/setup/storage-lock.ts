/**
 * Locks `--storage`, because two commands in it would remove each other's levels.
 *
 * An object store may be unable to create a file exclusively. So a command adds a claim with a name of its own
 * (storage_claim.py), and then lists all claims. Of two commands, at least one sees the other's claim. It is refused if that
 * claim is renewed. It removes the claim if the holder is dead on this machine, or has been silent for a minute.
 *
 * A holder that was only suspended finds its claim gone, and then begins and commits no level. Storage without claims is
 * free, so the lock is no part of the stored format.
 */
import { randomUUID } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { wrongOption } from "../../base/errors.ts";
import { isGone, type LockHolder, thisProcess } from "../../base/os/lock-holder.ts";
import type { Notify, SparkRequester } from "./executors.ts";

export interface LockRecord {
  readonly name: string;
  readonly holder: LockHolder;
  /** The id of the holder's Spark application. */
  readonly application: string;
  /** The time of the last renewal, by the clock of the storage. */
  readonly renewedMs: number;
}

const SILENT_MS_MAX = 60_000;
const POLL_MS = 1000;

export class StorageLock {
  readonly #driver: SparkRequester;
  readonly #url: string;
  readonly #notify: Notify;
  readonly #sleep: (ms: number) => Promise<void>;

  constructor(
    driver: SparkRequester,
    url: string,
    notify: Notify,
    sleep: (ms: number) => Promise<void> = setTimeout,
  ) {
    this.#driver = driver;
    this.#url = url;
    this.#notify = notify;
    this.#sleep = sleep;
  }

  /** Holds the lock during `work`. Throws a UserError if another command holds it. */
  async during<Result>(work: () => Promise<Result>): Promise<Result> {
    const name = randomUUID();
    await this.#driver.ask({ do: "lock", storage: this.#url, name, holder: thisProcess() });
    try {
      await this.#removeOtherClaims(name);
      return await work();
    } finally {
      // This fails if Spark has ended. The next command then removes the claim.
      await this.#driver.ask({ do: "unlock" }).catch(() => {});
    }
  }

  async #removeOtherClaims(name: string): Promise<void> {
    const claims = await this.#claims();
    const own = claims.find((claim) => claim.name === name);
    if (own === undefined)
      throw wrongOption(`${this.#url} does not list a file that was just written; use a different --storage`);
    for (const other of claims.filter((claim) => claim !== own)) {
      await this.#untilAbandoned(other, own.renewedMs);
      await this.#driver.ask({ do: "remove-claim", name: other.name });
    }
  }

  async #untilAbandoned(claim: LockRecord, nowMs: number): Promise<void> {
    const { name, holder, application, renewedMs } = claim;
    const waitMs = SILENT_MS_MAX - Math.max(0, nowMs - renewedMs);
    if (waitMs <= 0 || isGone(holder) === true) return;
    const who = `process ${holder.pid} on ${holder.host} (Spark application ${application})`;
    this.#notify(`waiting up to ${Math.ceil(waitMs / 1000)} s to see whether ${who} still uses the storage`);
    for (let waitedMs = 0; waitedMs < waitMs; waitedMs += POLL_MS) {
      await this.#sleep(POLL_MS);
      const later = (await this.#claims()).find((one) => one.name === name);
      if (later === undefined) return;
      if (later.renewedMs > renewedMs)
        throw wrongOption(
          `${this.#url} is in use by ${who}; wait until it ends, or use a different --storage`,
        );
    }
  }

  async #claims(): Promise<readonly LockRecord[]> {
    const { claims } = (await this.#driver.ask<{ claims: LockRecord[] }>({ do: "list-claims" })).head;
    // The folder may have a file of the user, which must not be removed as an abandoned claim.
    return claims.filter(({ holder }) => holder !== undefined);
  }
}
