/** The thread program of `dscheck explore`. It runs the spec's functions and serves the page until the thread ends. */

import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { specScope } from "../../base/spec-scope.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import { viewerPage } from "../../report/formats/html.ts";
import { linkText } from "../../viewer/explore/api.ts";
import { type LiveModel, serve } from "../../viewer/explore/server.ts";
import { linkedPath, loadLiveModel } from "./explore-model.ts";

// The server runs until the thread ends.
specScope.retireThread();

/** Loads the spec and starts the server. `at` is the value of --at, or null. */
export async function explore(
  file: string,
  options: CheckedOptions,
  { host, port, at }: { readonly host: string; readonly port: number; readonly at: string | null },
): Promise<{ readonly url: string; readonly spec: string }> {
  let last: LiveModel | null = null;
  const load = async (): Promise<LiveModel> => {
    last = await loadLiveModel(file, options, "explore", { ignoreOff: last?.search.ignoreOffWanted() ?? [] });
    return last;
  };
  const model = await load();
  const { spec } = model.run;
  const fragment = at === null ? "" : `#${linkText(linkedPath(at, model))}`;
  const page = viewerPage({ title: `${spec}: explore`, script: "explore", data: {}, connects: true });
  const url = await serve({ page, load }, model, { host, port }).catch((error) => {
    throw listenError(error, host, port);
  });
  return { url: url + fragment, spec };
}

function listenError({ code, message }: NodeJS.ErrnoException, host: string, port: number): UserError {
  if (code === "EADDRNOTAVAIL" || code === "ENOTFOUND" || code === "EAI_AGAIN")
    return wrongOption(`--host ${host}: not an address of this machine; omit --host to use 127.0.0.1`);
  const messages: Readonly<Record<string, string>> = {
    EADDRINUSE: `--port ${port}: the port is in use; choose another port, or omit --port to use any free port`,
    EACCES: `--port ${port}: permission denied; choose a port above 1023`,
  };
  return new UserError(EXIT.system, messages[code!] ?? `cannot listen on ${host}, port ${port}: ${message}`);
}
