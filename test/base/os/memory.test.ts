/** The memory and the processors that a process may use, from files as Linux shows them. */
import { afterEach, beforeEach, expect, test } from "vitest";
import { hardMemoryLimitBytes, memoryLimitBytes, parseMemory } from "../../../src/base/os/memory.ts";
import { processorCount } from "../../../src/base/os/processors.ts";
import { Scratch } from "../../cli/binary.ts";

const GiB = 2 ** 30;
let scratch: Scratch;
beforeEach(() => {
  scratch = new Scratch();
});
afterEach(() => scratch.remove());

function limitWith(files: Record<string, string>): number {
  for (const [name, text] of Object.entries(files)) scratch.write(name, text);
  return memoryLimitBytes(32 * GiB, scratch.directory);
}

test("without control groups, the limit is the machine's memory", () => expect(limitWith({})).toBe(32 * GiB));

test("cgroup v2: the lowest limit of the group and its ancestors counts", () => {
  const files = {
    "proc/self/cgroup": "0::/user.slice/job\n",
    "sys/fs/cgroup/user.slice/job/memory.max": "max\n",
    "sys/fs/cgroup/user.slice/memory.max": `${8 * GiB}\n`,
    "sys/fs/cgroup/memory.max": `${16 * GiB}\n`,
  };
  expect(limitWith(files)).toBe(8 * GiB);
});

test("cgroup v2 works in a container, which sees its own group as the root", () =>
  expect(limitWith({ "proc/self/cgroup": "0::/\n", "sys/fs/cgroup/memory.max": `${2 * GiB}\n` })).toBe(
    2 * GiB,
  ));

test("cgroup v1 works, also if the path is the host's", () => {
  const files = {
    "proc/self/cgroup": "12:cpu,cpuacct:/docker/ab\n4:memory:/docker/ab\n",
    "sys/fs/cgroup/memory/memory.limit_in_bytes": `${3 * GiB}\n`,
  };
  expect(limitWith(files)).toBe(3 * GiB);
});

test("an unlimited control group gets the machine's memory", () => {
  expect(limitWith({ "proc/self/cgroup": "0::/\n", "sys/fs/cgroup/memory.max": "max\n" })).toBe(32 * GiB);
  expect(
    limitWith({
      "proc/self/cgroup": "4:memory:/\n",
      "sys/fs/cgroup/memory/memory.limit_in_bytes": "9223372036854771712\n",
    }),
  ).toBe(32 * GiB);
});

test("a container's number of processors is its quota, rounded down, and at least one", () => {
  const countWith = (files: Record<string, string>): number => {
    for (const [name, text] of Object.entries(files)) scratch.write(name, text);
    return processorCount(64, scratch.directory);
  };
  expect(countWith({})).toBe(64);
  const version2 = { "proc/self/cgroup": "0::/pod/container\n", "sys/fs/cgroup/cpu.max": "max 100000\n" };
  expect(countWith(version2)).toBe(64);
  expect(countWith({ "sys/fs/cgroup/pod/cpu.max": "250000 100000\n" })).toBe(2);
  expect(countWith({ "sys/fs/cgroup/pod/container/cpu.max": "50000 100000\n" })).toBe(1);
  const version1 = {
    "proc/self/cgroup": "4:memory:/a\n3:cpu,cpuacct:/a\n",
    "sys/fs/cgroup/cpu/cpu.cfs_quota_us": "-1\n",
  };
  expect(countWith({ ...version1, "sys/fs/cgroup/cpu/cpu.cfs_period_us": "100000\n" })).toBe(64);
  expect(countWith({ "sys/fs/cgroup/cpu/cpu.cfs_quota_us": "300000\n" })).toBe(3);
});

test("amounts of memory are parsed", () => {
  const of = (text: string): number | null => parseMemory(text, 8 * GiB);
  expect(["4GiB", "512MiB", "1.5gib", "75%", "123456", "10 KiB", "1e3"].map(of)).toEqual([
    4 * GiB,
    512 * 2 ** 20,
    1.5 * GiB,
    6 * GiB,
    123456,
    10240,
    1000,
  ]);
  expect(["", "lots", "4GB", "-1", "101%", "4Gi", "0x10"].map(of)).toEqual(Array(7).fill(null));
});

test.each([
  [`${GiB}`, "max", GiB],
  [`${4 * GiB}`, `${2 * GiB}`, 2 * GiB],
  ["max", `${2 * GiB}`, 2 * GiB],
])("the lower of memory.high %s and memory.max %s counts", (high, max, bytes) => {
  const limits = { "sys/fs/cgroup/memory.high": `${high}\n`, "sys/fs/cgroup/memory.max": `${max}\n` };
  expect(limitWith({ "proc/self/cgroup": "0::/\n", ...limits })).toBe(bytes);
  expect(hardMemoryLimitBytes(32 * GiB, scratch.directory)).toBe(max === "max" ? 32 * GiB : Number(max));
});
