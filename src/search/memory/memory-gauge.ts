/**
 * Measures the memory that counts towards `--max-memory`. For this process, that is the resident size, except on macOS.
 * There the resident size omits compressed and swapped pages (libuv/libuv#5217), so it stops growing when memory
 * becomes scarce. The process's "footprint" includes these pages, and `top` reports it.
 */

export interface MemorySources {
  readonly residentBytes: () => number;
  /** Returns the output of `top` for this process. Null on a system where the resident size is enough. */
  readonly top: (() => Promise<string>) | null;
}

/** The pause before each run of `top`. A short check never starts it. */
const SAMPLE_MS = 3000;
const TOP_SECONDS_MAX = 30;
const UNITS = "BKMGT";

/** A simulation runs many searches, and one message is enough. */
let hasWarned = false;

let bytesBeside = (): number => 0;

/** Makes every gauge of this thread add the memory of other processes. */
export function countBeside(bytes: () => number): void {
  bytesBeside = bytes;
}

export function memorySources(platform = process.platform): MemorySources {
  return { residentBytes: () => process.memoryUsage.rss(), top: platform === "darwin" ? runTop : null };
}

/** Use a new gauge for each search, because a sample from an earlier search may count memory that is now free. */
export class MemoryGauge {
  readonly #sources: MemorySources;
  #footprintBytes = 0;
  #sampleAt = performance.now() + SAMPLE_MS;

  constructor(sources = memorySources()) {
    this.#sources = sources;
  }

  /** Does not wait for `top`, so call it regularly. */
  bytes(): number {
    const { residentBytes, top } = this.#sources;
    if (top !== null && performance.now() >= this.#sampleAt) void this.#sample(top);
    return Math.max(residentBytes(), this.#footprintBytes) + bytesBeside();
  }

  async #sample(top: () => Promise<string>): Promise<void> {
    this.#sampleAt = Number.POSITIVE_INFINITY;
    this.#footprintBytes = await top().then(footprintIn, () => 0);
    this.#sampleAt = performance.now() + SAMPLE_MS;
    // A sandbox may forbid `top`.
    if (this.#footprintBytes === 0 && !hasWarned) {
      hasWarned = true;
      process.stderr.write("dscheck: /usr/bin/top gave no result, so --max-memory omits compressed memory\n");
    }
  }
}

function runTop(): Promise<string> {
  const { execFile } = process.getBuiltinModule("node:child_process");
  const words = ["-l", "1", "-pid", `${process.pid}`, "-stats", "pid,mem"];
  return new Promise((resolve, reject) => {
    execFile("/usr/bin/top", words, { timeout: TOP_SECONDS_MAX * 1000 }, (error, output) =>
      error === null ? resolve(output) : reject(error),
    );
  });
}

/** Reads a row such as `4711  1314M`; returns 0 if there is none. */
function footprintIn(output: string): number {
  const row = new RegExp(`^ *${process.pid}\\*? +(\\d+)([${UNITS}])`, "m").exec(output);
  // `top` may have rounded up, and a search must not stop below its limit.
  return row === null ? 0 : (Number(row[1]) - 0.5) * 1024 ** UNITS.indexOf(row[2]);
}
