/** The measure of memory on macOS. The output of `top` is made up in its format; it was not recorded on a Mac. */
import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { MemoryGauge, memorySources } from "../../../src/search/memory/memory-gauge.ts";

const MIB = 2 ** 20;
const residentBytes = (): number => 100 * MIB;
const topOutput = (size: string): string =>
  `Processes: 512 total\nPhysMem: 15G used (2048M wired), 80M unused.\n\nPID    MEM\n${process.pid}  ${size}\n`;

let now = 0;
beforeEach(() => void vi.spyOn(performance, "now").mockImplementation(() => now));
afterEach(() => vi.restoreAllMocks());

async function mebibytesAfter(seconds: number, gauge: MemoryGauge): Promise<number> {
  now += 1000 * seconds;
  gauge.bytes();
  await setImmediate();
  return gauge.bytes() / MIB;
}

test("only macOS needs top", () => {
  const platforms = ["darwin", "linux", "win32"] as const;
  expect(platforms.filter((platform) => memorySources(platform).top !== null)).toEqual(["darwin"]);
});

test.each([
  ["1314M", 1313.5],
  ["859M+ ", 858.5],
  ["12G  ", 11.5 * 1024],
  ["9120K", 100],
])("with a footprint of %s and 100 MiB resident, %d MiB count", async (size, expected) => {
  const gauge = new MemoryGauge({ residentBytes, top: async () => topOutput(size) });
  expect(await mebibytesAfter(5, gauge)).toBe(expected);
});

test("a short check starts no top, and a slow top is not started twice", async () => {
  const top = vi.fn(() => new Promise<string>(() => {}));
  const gauge = new MemoryGauge({ residentBytes, top });
  await mebibytesAfter(1, gauge);
  expect(top).toHaveBeenCalledTimes(0);
  await mebibytesAfter(5, gauge);
  await mebibytesAfter(5, gauge);
  expect(top).toHaveBeenCalledTimes(1);
});

test("while top fails, the resident size counts, and one message says so", async () => {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const top = vi.fn(async () => topOutput("500M")).mockRejectedValueOnce(new Error("EPERM"));
  const gauge = new MemoryGauge({ residentBytes, top });
  expect([await mebibytesAfter(5, gauge), await mebibytesAfter(5, gauge)]).toEqual([100, 499.5]);
  top.mockResolvedValueOnce(topOutput("N/A"));
  expect(await mebibytesAfter(5, gauge)).toBe(100);
  expect(write.mock.calls).toEqual([[expect.stringContaining("omits compressed memory")]]);
});
