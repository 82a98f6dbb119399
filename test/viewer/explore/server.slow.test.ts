/** The command and its server, over HTTP: what it answers, to whom, and what it does when the spec changes. */
import { readFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type {
  CarriedAnswer,
  ErrorAnswer,
  ModelAnswer,
  ScenarioAnswer,
  SearchStatus,
  StateAnswer,
  StatusAnswer,
} from "../../../src/viewer/explore/api.ts";
import { dscheck, type Ran, ROOT, Scratch } from "../../cli/binary.ts";
import { INTERRUPTED_OK } from "../../support/platform.ts";
import { explore, type Running } from "./running.ts";

const DIE_HARD = join("specs", "classic", "die-hard.ts");
const scratch = new Scratch();
let running: Running;

beforeAll(async () => {
  running = await explore([DIE_HARD]);
});

afterAll(async () => {
  await running.end();
  scratch.remove();
});

async function get<Answer>(what: string, from = running): Promise<Answer> {
  return (await (await fetch(from.url + what)).json()) as Answer;
}

async function post<Answer>(what: string, body = "", from = running): Promise<Answer> {
  return (await (await fetch(from.url + what, { method: "POST", body })).json()) as Answer;
}

/** Resolves when a search has ended. */
async function searched(from = running): Promise<SearchStatus> {
  await post("api/search", "", from);
  for (;;) {
    const { search } = await get<StatusAnswer>("api/status", from);
    if (search.state !== "running") return search;
    await new Promise((done) => setTimeout(done, 50));
  }
}

/** Replays a scenario in a copy of the project, in which the spec has the name "copy". */
function replayInCopy(scenario: string): Ran {
  scratch.write(DIE_HARD, readFileSync(join(ROOT, DIE_HARD), "utf8").replace('"die-hard"', '"copy"'));
  return dscheck(["replay", scratch.write("downloaded.yaml", scenario)]);
}

interface Raw {
  readonly path?: string;
  readonly method?: string;
  readonly headers?: Record<string, string>;
}

/** A request with any headers, which fetch does not allow. */
function raw({ path = "api/status", method = "GET", headers = {} }: Raw): Promise<[number, string]> {
  const { hostname, port, pathname } = new URL(running.url);
  return new Promise((resolve, reject) => {
    const options = { hostname, port, path: path.startsWith("/") ? path : pathname + path, method, headers };
    request(options, (response) => {
      let body = "";
      response.setEncoding("utf8").on("data", (chunk) => {
        body += chunk;
      });
      response.on("end", () => resolve([response.statusCode!, body]));
    })
      .on("error", reject)
      .end();
  });
}

test("the sample in docs/commands/SCENARIOS.md matches the output, and the page is at the printed address", async () => {
  const file = join(ROOT, "docs/commands/SCENARIOS.md");
  const text = readFileSync(file, "utf8");
  const sample = /^```console\n\$ npx dscheck explore (.+)\n([\s\S]*?)^```$/m;
  const [, words = "", printed = ""] = sample.exec(text) ?? [];
  const shown = await explore(words.split(" "));
  const page = await (await fetch(shown.url)).text();
  expect(new URL(shown.url).hostname).toBe("127.0.0.1");
  expect(page).toContain("<title>raft");
  expect([await shown.end(), shown.stderr()]).toEqual([INTERRUPTED_OK, ""]);
  // Port and secret are others in every run.
  const address = /http:\S+/;
  const fresh = shown.stdout().replace(address, () => address.exec(printed)?.[0] ?? shown.url);
  await expect(
    text.replace(sample, () => `\`\`\`console\n$ npx dscheck explore ${words}\n${fresh}\`\`\``),
  ).toMatchFileSnapshot(file);
});

describe("the server provides", () => {
  test("the page, which may run its own script and speak to its own server only", async () => {
    const response = await fetch(running.url);
    const page = await response.text();
    expect(response.headers.get("content-type")).toBe("text/html; charset=utf-8");
    expect(response.headers.get("cache-control")).toBe("no-store");
    expect(response.headers.get("content-security-policy")).toBe("frame-ancestors 'none'");
    expect(response.headers.get("x-content-type-options")).toBe("nosniff");
    expect(page).toMatch(
      /<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'sha256-[^']+'; style-src 'sha256-[^']+'; img-src data:; connect-src 'self'; base-uri 'none'; form-action 'none'">/,
    );
  });

  test("the model, with the command that serves it again", async () => {
    const { run, status } = await get<ModelAnswer>("api/model");
    expect(run).toMatchObject({
      spec: "die-hard",
      file: DIE_HARD,
      command: `npx dscheck explore ${DIE_HARD}`,
    });
    expect(status).toEqual({ loading: 1, isOutdated: false, search: { state: "none" } });
  });

  test("a path, with places in the spec", async () => {
    const told = await get<StateAnswer>("api/state?path=0.1&from=1");
    expect(told.steps).toMatchObject([
      { step: 1, action: "FillBig", location: { file: DIE_HARD }, state: { small: 0, big: 5 } },
    ]);
    expect(told.steps[0]?.location?.line).toBe(
      readFileSync(join(ROOT, DIE_HARD), "utf8")
        .split("\n")
        .findIndex((line) => line.includes('"FillBig"')) + 1,
    );
  });

  test("violations that a search finds, as paths that lead to them", async () => {
    const search = await searched();
    expect(search).toMatchObject({
      state: "done",
      found: [{ kind: "invariant", property: "BigIsNot4", title: expect.stringContaining("after 6 steps") }],
    });
    const [found] = search.state === "done" ? search.found : [];
    const told = await get<StateAnswer>(`api/state?path=${found?.path.join(".")}`);
    expect(told.failures).toMatchObject([{ property: "BigIsNot4", location: { file: DIE_HARD } }]);
  });

  test("a scenario for dscheck replay, which claims the failure at its end", async () => {
    const search = await searched();
    const [found] = search.state === "done" ? search.found : [];
    const { name, text, directory } = await get<ScenarioAnswer>(`api/scenario?path=${found?.path.join(".")}`);
    expect(join(directory, name)).toBe(join(ROOT, "die-hard-6-steps.yaml"));
    expect(text).toContain("expect: violated:BigIsNot4");
    const replayed = replayInCopy(text);
    expect([replayed.code, replayed.stderr]).toEqual([0, ""]);
    expect(replayed.stdout).toMatch(/^copy .*BigIsNot4/s);
  });

  test("a scenario that continues after a violation claims only new failures of its last step", async () => {
    const search = await searched();
    const [found] = search.state === "done" ? search.found : [];
    // Filling the big jug ends the violation; emptying the small one does not.
    const path = [...(found?.path ?? []), 2].join(".");
    const { text } = await get<{ text: string }>(`api/scenario?path=${path}`);
    expect(text).not.toContain("expect:");
    expect(replayInCopy(text).code).toBe(0);
  });
});

describe("access to the server", () => {
  test.each<[string, Raw, number, string]>([
    [
      "another name, which may be rebound",
      { headers: { host: "example.com" } },
      403,
      "unexpected Host header",
    ],
    [
      "the page of another origin",
      { headers: { origin: "http://example.com" } },
      403,
      "cross-origin requests",
    ],
    ["a page without an origin", { headers: { origin: "null" } }, 403, "cross-origin requests"],
    [
      "a request from another site",
      { headers: { "sec-fetch-site": "cross-site" } },
      403,
      "cross-origin requests",
    ],
    [
      "a request without the secret",
      { path: "/api/status" },
      404,
      "use the full URL that dscheck explore printed",
    ],
    ["a wrong secret", { path: `/${"0".repeat(32)}/api/status` }, 404, "not found"],
    ["no resource", { path: "api/secrets" }, 404, 'unknown endpoint "api/secrets"'],
    ["a search by GET", { path: "api/search" }, 405, "GET is not allowed here; use POST"],
    [
      "a path that is none",
      { path: "api/state?path=0.x" },
      400,
      'path: expected a path such as 0.2.1, got "0.x"',
    ],
    ["a step that is none", { path: "api/state?path=0&from=-1" }, 400, 'from: "-1" is not a step number'],
  ])("%s is refused", async (_, given, status, message) => {
    const [code, body] = await raw(given);
    expect(code).toBe(status);
    expect((JSON.parse(body) as ErrorAnswer).error).toContain(message);
  });

  test("the page is served under each of the server's own host names", async () => {
    const { port } = new URL(running.url);
    for (const name of [`localhost:${port}`, `127.0.0.1:${port}`, `[::1]:${port}`]) {
      const headers = { host: name, origin: `http://${name}`, "sec-fetch-site": "same-origin" };
      expect((await raw({ headers }))[0]).toBe(200);
    }
  });

  test("a link on another site may open the page", async () => {
    expect((await raw({ path: "", headers: { "sec-fetch-site": "cross-site" } }))[0]).toBe(200);
  });

  test("an address that lost its slash leads to the page", async () => {
    const response = await fetch(running.url.replace(/\/$/, ""));
    expect([response.status, response.url]).toEqual([200, running.url]);
  });
});

const COUNTER = (limit: number): string => `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "counter",
  parameters: {},
  model(m) {
    const value = m.cell("value", 0);
    m.action("Add", {}, (s) => (s.get(value) < ${limit} ? s.set(value, s.get(value) + 1) : undefined));
    m.final("Full", () => true);
  },
});
`;

describe("a spec that changes", () => {
  test("is reported, and is reloaded with the valid part of the path", async () => {
    const file = scratch.write("counter.ts", COUNTER(5));
    const counter = await explore([file]);
    const isOutdated = async (): Promise<boolean> =>
      (await get<StatusAnswer>("api/status", counter)).isOutdated;
    expect(await isOutdated()).toBe(false);

    scratch.write("counter.ts", COUNTER(2));
    expect(await isOutdated()).toBe(true);
    scratch.write("counter.ts", COUNTER(5));
    expect(await isOutdated()).toBe(false);

    scratch.write("counter.ts", "export default nothing;\n");
    const refused = await fetch(`${counter.url}api/reload`, { method: "POST" });
    expect(refused.status).toBe(422);
    expect(((await refused.json()) as ErrorAnswer).error).toContain("counter.ts:1: ");
    const { steps, taken } = await get<StateAnswer>("api/state?path=0.0.0.0&loading=1", counter);
    expect(steps).toHaveLength(4);

    scratch.write("counter.ts", COUNTER(2));
    await post("api/reload", "", counter);
    for (const what of ["state", "scenario"])
      expect(await get(`api/${what}?path=0.0&loading=1`, counter)).toEqual({
        error: "the spec was reloaded in another tab",
      });
    expect(await post<CarriedAnswer>("api/carry", taken.join("\n"), counter)).toMatchObject({
      status: { loading: 2, isOutdated: false },
      path: [0, 0, 0],
      told: "Add is no longer enabled after step 2, so the path ends there",
    });
    expect((await get<StateAnswer>("api/state?path=0.0.0", counter)).end).toBe("final");
    expect(await counter.end()).toBe(INTERRUPTED_OK);
  });
});

/** An endless search whose trace takes longer to build than Ctrl-C would wait. */
const SLOW_COUNTER = `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "slow",
  parameters: {},
  model(m) {
    const value = m.cell("value", 0);
    m.action("Add", (s) => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 8);
      return s.set(value, s.get(value) + 1);
    });
    m.invariant("Small", (s) => s.get(value) !== 50);
  },
});
`;

test("a stopped search reports the violation that it had found, however long its trace takes", {
  tags: "costly",
}, async () => {
  const slow = await explore([scratch.write("slow.ts", SLOW_COUNTER), "--workers", "1"]);
  await post("api/search", "", slow);
  const depth = async () => {
    const { search } = await get<StatusAnswer>("api/status", slow);
    return search.state === "running" ? search.depth : 0;
  };
  await expect.poll(depth, { timeout: 60_000 }).toBeGreaterThan(51);
  const { search } = await post<StatusAnswer>("api/stop", "", slow);
  expect(await slow.end()).toBe(INTERRUPTED_OK);
  expect(search).toMatchObject({
    summary: expect.stringMatching(/^Violated: 1 violation in .*; incomplete$/),
    found: [{ property: "Small" }],
  });
});

describe("the command", () => {
  test("prints the address, and Ctrl-C ends it with code 0, also during a search", {
    tags: "costly",
  }, async () => {
    const raft = await explore(["specs/raft.ts", "--nodes", "5", "--workers", "1"]);
    expect(raft.stdout()).toMatch(
      /^raft is at http:\/\/127\.0\.0\.1:\d+\/[0-9a-f]{32}\/\nPress Ctrl-C to stop\.\n$/,
    );
    await post("api/search", "", raft);
    expect(await raft.end()).toBe(INTERRUPTED_OK);
    expect(raft.stderr()).toBe("");
  });

  test("begins at a path, and prints the address as JSON", async () => {
    const at = await explore([DIE_HARD, "--at", "0.1@0", "--format", "json"]);
    const printed = JSON.parse(at.stdout()) as { spec: string; url: string };
    expect(printed.spec).toBe("die-hard");
    expect(printed.url).toMatch(/#0\.1-[0-9a-f]{8}@0$/);
    const [, link] = printed.url.split("#");
    expect(await at.end()).toBe(INTERRUPTED_OK);
    const again = await explore([DIE_HARD, "--at", `#${link}`]);
    expect(again.link.split("#")[1]).toBe(link);
    await again.end();
  });

  test("says when the page can be reached from elsewhere", async () => {
    const open = await explore([DIE_HARD, "--host", "0.0.0.0"]);
    expect(open.stderr()).toBe(
      "dscheck: --host 0.0.0.0: anyone who can reach this address and knows the link can explore the spec\n",
    );
    await open.end();
  });

  test.each<[readonly string[], number, string]>([
    [
      ["--port", "70000"],
      151,
      '--port: expected a number from 1 to 65535, or 0 for any free port, got "70000"',
    ],
    [
      ["--at", "zero"],
      151,
      '--at: "zero" is not a path of steps, such as 0.2.1; copy the text after the # in a URL of dscheck explore',
    ],
    [
      ["--at", "0.9"],
      151,
      "--at 0.9: the path selects successor 9 of the state after step 0, but that state has 6 successors (numbered from 0)",
    ],
    [
      ["--at", "0.1-00000000"],
      151,
      "--at 0.1-00000000: this path now leads to a different state of die-hard; the link was made with another version of the spec or with other parameters",
    ],
    [["--max-depth", "3"], 151, "--max-depth has no effect on explore; it is an option of check and spark"],
    [
      ["--host", "host.invalid"],
      151,
      "--host host.invalid: not an address of this machine; omit --host to use 127.0.0.1",
    ],
  ])("refuses %j", (words, code, message) => {
    expect(dscheck(["explore", DIE_HARD, ...words])).toEqual({
      code,
      stdout: "",
      stderr: `dscheck: ${message}\n`,
    });
  });

  test("says when the port is in use", () => {
    const { port } = new URL(running.url);
    expect(dscheck(["explore", DIE_HARD, "--port", port])).toEqual({
      code: 153,
      stdout: "",
      stderr: `dscheck: --port ${port}: the port is in use; choose another port, or omit --port to use any free port\n`,
    });
  });
});
