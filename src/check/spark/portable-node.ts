/**
 * Tests that a `node` binary runs without the rest of its installation. The binary from nodejs.org does. The builds of
 * Debian, Ubuntu and conda-forge keep most of their code in a shared library, which a cluster's machines lack.
 */
import { spawnSync } from "node:child_process";
import { copyFileSync, realpathSync, rmSync } from "node:fs";
import { join } from "node:path";
import { EXIT, oneLine, UserError } from "../errors.ts";

/** Copies `node` into the empty `directory`, and throws a UserError if the copy does not start. */
export function expectPortable(node: string, directory: string): void {
  const copy = join(directory, "node-alone");
  copyFileSync(realpathSync(node), copy);
  const { status, stderr, error } = spawnSync(copy, ["--version"], { encoding: "utf8" });
  rmSync(copy);
  if (status === 0) return;
  const why = oneLine(error?.message ?? stderr);
  throw new UserError(
    EXIT.system,
    `${node} cannot be sent to the cluster: a copy of this binary in another directory failed to start (${why}). Download Node.js from nodejs.org, and pass the path of its node binary with --node`,
  );
}
