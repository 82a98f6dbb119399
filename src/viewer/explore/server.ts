/**
 * The local HTTP server of `dscheck explore`, which serves the page and its API. A spec runs with the user's rights, so
 * the server must answer only that user. A request must have the secret in its URL, must use a host name that is safe
 * from DNS rebinding, and must not come from another origin. Only the Backend accesses files and processes.
 */

import { randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { type AddressInfo, isIP } from "node:net";
import { messageOf, SpecError } from "../../spec/errors.ts";
import {
  type CarriedAnswer,
  type ChoiceSequence,
  type ModelAnswer,
  parsePath,
  RELOADED,
  type ScenarioAnswer,
  type StatusAnswer,
} from "./api.ts";
import type { BackgroundSearch } from "./background-search.ts";
import type { ExploreSession } from "./session.ts";

export interface LiveModel extends Disposable {
  readonly run: ModelAnswer["run"];
  readonly session: ExploreSession;
  readonly search: BackgroundSearch;
  readonly isOutdated: () => boolean;
  /** Formats a path as a scenario file. */
  readonly scenario: (path: ChoiceSequence) => Promise<ScenarioAnswer>;
}

export interface Backend {
  /** The HTML of the page. It must not change while the server runs. */
  readonly page: string;
  /** Loads the current version of the spec. Throws an Error with a one-line message for the user. */
  readonly load: () => Promise<LiveModel>;
}

/** The size limit of a request body. A body holds only a short line for each step of a path. */
const BODY_BYTES_MAX = 1 << 24;

/**
 * Starts the server for a loaded model, and returns the URL of the page, including the secret. The server ends with its
 * thread. Rejects with the system's error if it cannot listen.
 */
export async function serve(
  backend: Backend,
  first: LiveModel,
  { host, port }: { readonly host: string; readonly port: number },
): Promise<string> {
  const secret = randomBytes(16).toString("hex");
  const answer = apiOf(backend, first);
  const server = createServer(async (request, response) => {
    try {
      const { pathname, searchParams } = admit(request, secret, host);
      if (pathname === null) {
        // The page's requests are relative to its URL, so the URL must end in a slash.
        send(response.setHeader("location", `/${secret}/`), 308, "{}");
      } else if (pathname === "") {
        allow(request, "GET");
        send(response, 200, backend.page, "text/html");
      } else send(response, 200, JSON.stringify(await answer(request, pathname, searchParams)));
    } catch (error) {
      const status = statusOf(error);
      if (status === 405) response.setHeader("allow", "GET, POST");
      // Internal errors are shown too: the only client is the user.
      send(response, status, JSON.stringify({ error: messageOf(error).split("\n", 1)[0] }));
    }
  });
  await once(server.listen(port, host), "listening");
  const { port: taken } = server.address() as AddressInfo;
  const name = isIP(host) === 6 ? `[${host}]` : host;
  return `http://${name}:${taken}/${secret}/`;
}

class RequestError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** Authorizes a request, or throws. `pathname` is the text after `/SECRET/`, or null for a bare `/SECRET`. */
function admit({ headers, url = "/" }: IncomingMessage, secret: string, ownHost: string) {
  const { host, origin, "sec-fetch-site": site } = headers;
  if (host === undefined || !isOwnHost(host, ownHost))
    throw new RequestError(403, "unexpected Host header; use the URL that dscheck explore printed");
  if (origin !== undefined && origin !== `http://${host}`)
    throw new RequestError(403, "cross-origin requests are not allowed");
  const { pathname, searchParams } = new URL(url, "http://localhost");
  const [, first = "", ...rest] = pathname.split("/");
  const [given, wanted] = [Buffer.from(first), Buffer.from(secret)];
  if (given.length !== wanted.length || !timingSafeEqual(given, wanted))
    throw new RequestError(404, "not found; use the full URL that dscheck explore printed");
  const below = rest.join("/");
  // Another site may link to the page, but must not call the API.
  if (below !== "" && site !== undefined && site !== "same-origin" && site !== "none")
    throw new RequestError(403, "cross-origin requests are not allowed");
  return { pathname: rest.length === 0 ? null : below, searchParams };
}

/** Accepts IP addresses, which DNS rebinding cannot affect, and the names localhost and the configured host. */
function isOwnHost(header: string, ownHost: string): boolean {
  const name = /^(.*?)(?::\d+)?$/.exec(header)![1].toLowerCase();
  const bare = name.startsWith("[") && name.endsWith("]") ? name.slice(1, -1) : name;
  return isIP(bare) !== 0 || bare === "localhost" || bare === ownHost.toLowerCase();
}

/** Returns the function that answers the endpoints under `api/`. It holds the loaded model. */
function apiOf(backend: Backend, first: LiveModel) {
  let model = first;
  let loading = 1;
  let isReloading = false;
  return answer;

  async function answer(request: IncomingMessage, what: string, given: URLSearchParams): Promise<object> {
    if ((given.get("loading") ?? String(loading)) !== String(loading))
      throw new RequestError(RELOADED, "the spec was reloaded in another tab");
    switch (what) {
      case "api/model":
        allow(request, "GET");
        return { run: model.run, status: status() } satisfies ModelAnswer;
      case "api/status":
        allow(request, "GET");
        return status();
      case "api/state": {
        allow(request, "GET");
        const from = given.get("from") ?? "0";
        if (!/^\d{1,6}$/.test(from))
          throw new RequestError(400, `from: ${quoted(from)} is not a step number`);
        const path = pathGiven(given.get("path"));
        return { ...model.session.describe(path, Number(from), given.get("failure")), loading };
      }
      case "api/scenario":
        allow(request, "GET");
        return model.scenario(pathGiven(given.get("path")));
      case "api/search":
        allow(request, "POST");
        model.search.start();
        return status();
      case "api/stop":
        allow(request, "POST");
        await model.search.stop();
        return status();
      case "api/reload":
        allow(request, "POST");
        await reload();
        return status();
      case "api/carry": {
        allow(request, "POST");
        const taken = (await bodyOf(request)).split("\n").filter((line) => line !== "");
        return {
          run: model.run,
          status: status(),
          ...model.session.carriedOver(taken),
        } satisfies CarriedAnswer;
      }
      default:
        throw new RequestError(404, `unknown endpoint ${quoted(what)}`);
    }
  }

  function status(): StatusAnswer {
    return { loading, isOutdated: model.isOutdated(), search: model.search.status() };
  }

  /** Reloads the spec, one reload at a time. The old model is served during the load, and stays if the load fails. */
  async function reload(): Promise<void> {
    if (isReloading) throw new RequestError(409, "the spec is already being reloaded");
    isReloading = true;
    try {
      const next = await backend.load();
      const old = model;
      model = next;
      loading++;
      await old.search.abandon();
      old[Symbol.dispose]();
    } finally {
      isReloading = false;
    }
  }
}

/** Sends a response. Node.js omits the body if the request's method is HEAD. */
function send(response: ServerResponse, status: number, body: string, type = "application/json"): void {
  response.writeHead(status, {
    "content-type": `${type}; charset=utf-8`,
    "content-length": Buffer.byteLength(body),
    "cache-control": "no-store",
    // The rest of the content security policy is in the page, but `frame-ancestors` works only in a header.
    "content-security-policy": "frame-ancestors 'none'",
    "cross-origin-opener-policy": "same-origin",
    "cross-origin-resource-policy": "same-origin",
    "referrer-policy": "no-referrer",
    "x-content-type-options": "nosniff",
  });
  response.end(body);
}

function allow({ method }: IncomingMessage, wanted: "GET" | "POST"): void {
  if (method !== wanted && !(wanted === "GET" && method === "HEAD"))
    throw new RequestError(405, `the method ${method} is not allowed here; use ${wanted}`);
}

function pathGiven(text: string | null): ChoiceSequence {
  const path = parsePath(text ?? "");
  if (path === null) throw new RequestError(400, `path: expected a path such as 0.2.1, got ${quoted(text!)}`);
  return path;
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  let body = "";
  for await (const chunk of request.setEncoding("utf8")) {
    body += chunk;
    if (body.length > BODY_BYTES_MAX) throw new RequestError(413, "the request body is too large");
  }
  return body;
}

/** Quotes and truncates text from a request for use in an error message. */
function quoted(text: string): string {
  return JSON.stringify(text.length > 60 ? `${text.slice(0, 60)}…` : text);
}

function statusOf(error: unknown): number {
  if (error instanceof RequestError) return error.status;
  return error instanceof SpecError || (error instanceof Error && error.name === "UserError") ? 422 : 500;
}
