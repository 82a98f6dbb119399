/**
 * `dscheck explore`: serves the page (explore-thread.ts) until the user presses Ctrl-C, then exits with code 0. Spec
 * errors during the exploration are shown on the page.
 */
import { isIP } from "node:net";
import { EXIT } from "../../base/errors.ts";
import { interrupted, interruptible } from "../../base/os/interrupt.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { portOf } from "../../check/command-line/port.ts";
import { rawOptions } from "../../check/command-line/raw-options.ts";
import { documentText, print } from "../../check/command-line/terminal.ts";
import { DoubtLog } from "../../check/doubts/doubt-log.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { checkOptions } from "../../check/options/options.ts";

/** The default limits of the background search for violations. They are low because the user waits for it. */
const STATES_MAX = 2_000_000;
const SECONDS_MAX = 60;

export async function exploreCommand(given: CommandArguments, json: boolean): Promise<number> {
  const port = portOf(given, 0);
  const host = given.values.get("host")?.[0] ?? "127.0.0.1";
  const options = checkOptions(
    { maxStates: STATES_MAX, maxSeconds: SECONDS_MAX, ...rawOptions(given), continue: true },
    "command",
  );
  interruptible();
  await using thread = new SpecThread<typeof import("./explore-thread.ts")>(
    new URL("./explore-thread.js", import.meta.url),
    { onDoubt: new DoubtLog().add },
  );
  const at = given.values.get("at")?.[0] ?? null;
  const { url, spec } = await thread.call("explore", given.spec!, options, { host, port, at });
  if (!isLoopback(host))
    process.stderr.write(
      `dscheck: --host ${host}: anyone who can reach this address and knows the link can explore the spec\n`,
    );
  await print(json ? documentText({ spec, url }) : `${spec} is at ${url}\nPress Ctrl-C to stop.\n`);
  // Ctrl-C is the normal way to end this command, so an interrupt is not an error.
  await thread.untilFailure().catch((error: unknown) => {
    if (!interrupted.aborted) throw error;
  });
  return EXIT.ok;
}

function isLoopback(host: string): boolean {
  return host === "localhost" || host === "::1" || (isIP(host) === 4 && host.startsWith("127."));
}
