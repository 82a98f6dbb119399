/** The lock on --storage, with a simulated clock. On real Spark: test/spark/real/lock.test.ts. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { type LockHolder, thisProcess } from "../../../src/base/os/lock-holder.ts";
import { type LockRecord, StorageLock } from "../../../src/spark/setup/storage-lock.ts";

const REMOTE: LockHolder = { pid: 7, started: "1", host: "far", place: "far" };

/** `renewedAt` returns the second of the other command's last renewal, or null once it has released its claim. */
function storageWith(holder: LockHolder, renewedAt: (now: number) => number | null) {
  const state = { seconds: 0, names: ["other"], lines: [] as string[] };
  const claimsOf = (name: string): LockRecord[] => {
    const seconds = name === "other" ? renewedAt(state.seconds) : 0;
    return seconds === null ? [] : [{ name, holder, application: "app-1", renewedMs: 1000 * seconds }];
  };
  const ask = async <Head>(request: { readonly do?: string; readonly name?: string }) => {
    if (request.do === "lock") state.names.push(request.name!);
    if (request.do === "remove-claim") state.names = state.names.filter((name) => name !== request.name);
    if (request.do === "unlock") state.names.pop();
    return { head: { claims: state.names.flatMap(claimsOf) } as Head };
  };
  const sleep = async (ms: number): Promise<void> => {
    state.seconds += ms / 1000;
  };
  const lock = new StorageLock({ ask }, "file:/levels", (line) => state.lines.push(line), sleep);
  return { state, lock };
}

test.each([REMOTE, thisProcess()])(
  "a claim that is renewed stays, and refuses the command (%#)",
  async (holder) => {
    const { state, lock } = storageWith(holder, (now) => (now < 4 ? -1 : 4));
    await expect(lock.during(async () => expect.unreachable())).rejects.toThrow(
      `file:/levels is in use by process ${holder.pid} on ${holder.host} (Spark application app-1);`,
    );
    expect(state).toMatchObject({ seconds: 4, names: ["other"] });
  },
);

test("the claim of a dead process on this machine is removed at once", async () => {
  const { pid } = spawnSync(process.execPath, ["--version"]);
  const { state, lock } = storageWith({ ...thisProcess(), pid }, () => 0);
  expect(await lock.during(async () => state.names.length)).toBe(1);
  expect(state).toEqual({ seconds: 0, names: [], lines: [] });
});

test.each([
  [-3600, 0],
  [-20, 40],
  [3600, 60],
])("a claim from another machine with the time %i s is removed after %i s", async (renewed, seconds) => {
  const { state, lock } = storageWith(REMOTE, () => renewed);
  expect(await lock.during(async () => state.seconds)).toBe(seconds);
  expect(state.names).toEqual([]);
  expect(state.lines).toEqual(seconds === 0 ? [] : [expect.stringContaining(`waiting up to ${seconds} s`)]);
});

test("the wait ends when the holder releases its claim", async () => {
  const { state, lock } = storageWith(REMOTE, (now) => (now < 2 ? 0 : null));
  expect(await lock.during(async () => state.seconds)).toBe(2);
});

test("a search that fails releases the lock", async () => {
  const { state, lock } = storageWith(REMOTE, () => -3600);
  await expect(lock.during(() => Promise.reject(new Error("failed")))).rejects.toThrow("failed");
  expect(state.names).toEqual([]);
});

test("an old file that names no holder is the user's, and stays", async () => {
  const removed: unknown[] = [];
  const claims: object[] = [{ name: "mine.json", renewedMs: -3_600_000 }];
  const ask = async <Head>(request: { readonly do?: string; readonly name?: string }) => {
    if (request.do === "lock") claims.push({ name: request.name, holder: REMOTE, renewedMs: 0 });
    if (request.do === "remove-claim") removed.push(request.name);
    return { head: { claims } as Head };
  };
  await new StorageLock({ ask }, "file:/levels", () => {}).during(async () => {});
  expect(removed).toEqual([]);
});
