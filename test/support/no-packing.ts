/** `dscheck init` needs seconds to pack dscheck. A test that installs nothing does not read the result. */
import { chmodSync } from "node:fs";
import { delimiter } from "node:path";
import { afterAll, beforeAll, vi } from "vitest";
import { Scratch } from "../cli/binary.ts";

const NPM = '#!/bin/sh\n[ "$1" = pack ] && : > "$npm_config_pack_destination/empty.tgz"\n';

/** Gives the commands of a test file an npm that only packs an empty file. Windows still finds the real npm. */
export function skipPacking(): void {
  const scratch = new Scratch();
  beforeAll(() => {
    chmodSync(scratch.write("npm", NPM), 0o755);
    vi.stubEnv("PATH", scratch.directory + delimiter + process.env.PATH);
  });
  afterAll(() => {
    vi.unstubAllEnvs();
    scratch.remove();
  });
}
