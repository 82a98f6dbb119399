/** The entries of the start cache: which ones it trusts, and which ones it removes. */
import {
  chmodSync,
  chownSync,
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { type CacheKind, openStartCache, StartCache } from "../../../src/base/files/start-cache.ts";
import { Scratch } from "../../cli/binary.ts";

const KIND: CacheKind = { name: "test", countMax: 100, bytesMax: 10_000 };

let scratch: Scratch;
let cache: StartCache;

beforeEach(() => {
  scratch = new Scratch();
  cache = new StartCache(join(scratch.directory, "cache"));
});
afterEach(() => {
  vi.restoreAllMocks();
  scratch.remove();
});

const paths = (): string[] => readdirSync(cache.directory).map((name) => join(cache.directory, name));
const read = (...key: string[]): string | undefined => cache.read(KIND, key)?.toString();

/** Returns the path of the entry, if it is new. */
function write(key: string, text = `content of ${key}`, kind = KIND): string {
  const before = paths();
  cache.write(kind, [[[key], Buffer.from(text)]]);
  return paths().find((path) => !before.includes(path))!;
}

test("an entry is found only by its own key", () => {
  write("ab");
  expect([read("ab"), read("a", "b"), read("ab", ""), read("aB")]).toEqual([
    "content of ab",
    undefined,
    undefined,
    undefined,
  ]);
});

test("an entry with any changed byte counts as missing", () => {
  const path = write("a");
  const whole = readFileSync(path);
  for (const [at, byte] of whole.entries()) {
    writeFileSync(path, Buffer.from(whole).fill(byte ^ 1, at, at + 1));
    expect(read("a")).toBeUndefined();
  }
});

test("a truncated entry counts as missing, and is replaced", () => {
  const path = write("a");
  const whole = readFileSync(path);
  for (const length of whole.keys()) {
    writeFileSync(path, whole.subarray(0, length));
    expect(read("a")).toBeUndefined();
  }
  write("a");
  expect(read("a")).toBe("content of a");
});

test("an entry under the name of another counts as missing", () => {
  copyFileSync(write("a"), write("b"));
  expect([read("a"), read("b")]).toEqual(["content of a", undefined]);
});

test("a write that fails leaves no file", () => {
  const path = write("a");
  rmSync(path);
  mkdirSync(path);
  write("a");
  expect([read("a"), paths()]).toEqual([undefined, [path]]);
});

test("a cache whose directory was removed is empty", () => {
  write("a");
  rmSync(cache.directory, { recursive: true });
  cache.write(KIND, [[["a"], Buffer.from("again")]]);
  expect(read("a")).toBeUndefined();
});

test.each([
  ["number", { ...KIND, countMax: 2 }],
  ["size", { ...KIND, bytesMax: 2500 }],
])("the oldest entries go if their %s exceeds the limit", (_, kind) => {
  const keys = ["a", "b", "c", "d", "e"];
  for (const [at, key] of keys.entries()) utimesSync(write(key, "x".repeat(1000), kind), at, at);
  expect(keys.filter((key) => read(key) !== undefined)).toEqual(["c", "d", "e"]);
});

test("the partial file of a killed process goes too, but no file of another kind or of the user", () => {
  const kept = [write("a", "", { ...KIND, name: "other" }), scratch.write("cache/test-notes.txt", "")];
  writeFileSync(`${write("a")}.${crypto.randomUUID()}`, "");
  kept.push(write("b", "", { ...KIND, countMax: 0 }));
  expect(paths().sort()).toEqual(kept.sort());
});

test("the environment chooses the directory, or switches the cache off", () => {
  const XDG_CACHE_HOME = scratch.directory;
  const chosen = [undefined, cache.directory, "off", join(scratch.write("file", ""), "cache")].map(
    (DSCHECK_START_CACHE) => openStartCache({ XDG_CACHE_HOME, DSCHECK_START_CACHE })?.directory,
  );
  expect(chosen).toEqual([join(XDG_CACHE_HOME, "dscheck", "start"), cache.directory, undefined, undefined]);
});

describe.skipIf(process.platform === "win32")("permissions", () => {
  test("only the owner has access to the directory and its entries", () => {
    expect([cache.directory, write("a")].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
  });

  test.each<[string, (path: string) => void]>([
    ["its group can write to", (path) => chmodSync(path, 0o770)],
    ["all users can write to", (path) => chmodSync(path, 0o1707)],
    ["another user owns", (path) => vi.spyOn(process, "geteuid").mockReturnValue(statSync(path).uid + 1)],
  ])("neither an entry nor a directory that %s is used", (_, expose) => {
    expose(write("a"));
    expect(read("a")).toBeUndefined();
    vi.restoreAllMocks();
    write("b");
    expose(cache.directory);
    cache = new StartCache(cache.directory);
    vi.restoreAllMocks();
    expect([cache.isUnsafe, read("b"), write("c")]).toEqual([true, undefined, undefined]);
  });

  test("a read-only cache is read, and stays as it is", () => {
    const path = write("a");
    chmodSync(cache.directory, 0o500);
    try {
      asOrdinaryUser([scratch.directory, cache.directory, path], () => {
        write("b", "", { ...KIND, countMax: 0 });
        write("b");
        expect([read("a"), paths()]).toEqual(["content of a", [path]]);
      });
    } finally {
      chmodSync(cache.directory, 0o700);
    }
  });
});

/** The superuser can write to any directory. */
function asOrdinaryUser(owned: readonly string[], run: () => void): void {
  if (process.geteuid!() !== 0) return run();
  const nobody = 65534;
  for (const path of owned) chownSync(path, nobody, nobody);
  process.seteuid!(nobody);
  try {
    run();
  } finally {
    process.seteuid!(0);
  }
}
