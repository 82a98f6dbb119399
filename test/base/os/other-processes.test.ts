import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { hideFreshPages, withFreshPages } from "../../../src/base/os/fresh-pages.ts";
import { otherProcesses } from "../../../src/base/os/other-processes.ts";

const MIB = 2 ** 20;

test.runIf(existsSync(`/proc/self/task/${process.pid}/children`))(
  "the memory of a child counts",
  async () => {
    const before = otherProcesses()();
    const program = `const kept = Buffer.alloc(${256 * MIB}, 1); console.log(); process.stdin.on("data", () => kept);`;
    const child = spawn(process.execPath, ["-e", program]);
    onTestFinished(() => void child.kill());
    await once(child.stdout, "data");
    // The parent counts too, and it may shrink meanwhile.
    expect(otherProcesses()() - before).toBeGreaterThan(128 * MIB);
  },
);

test.each([{ A: "1" }, { MALLOC_MMAP_THRESHOLD_: "65536" }])(
  "a spec sees the environment %j unchanged",
  (given) => {
    const environment = { ...withFreshPages(given) };
    hideFreshPages(environment);
    expect(environment).toEqual(given);
  },
);
