/** The data, assertions and deferred work of a driver function; the lines of a driver process; and edited scripts. */
import { generateKeyPairSync, pbkdf2, pbkdf2Sync, sign } from "node:crypto";
import { once } from "node:events";
import { Readable } from "node:stream";
import { deflate, deflateSync, gunzipSync, gzipSync } from "node:zlib";
import { List } from "immutable";
import { beforeEach, describe, expect, test } from "vitest";
import { readHello } from "../../../src/real-code/driver/hello.ts";
import { connectInProcess } from "../../../src/real-code/driver/in-process.ts";
import { jsonLines, readLines } from "../../../src/real-code/driver/lines.ts";
import { plainJson } from "../../../src/real-code/driver/plain-json.ts";
import { Driver, type DriverReply } from "../../../src/real-code/driver/protocol.ts";
import { strayLineFailure } from "../../../src/real-code/driver/stray-line.ts";
import { parseScript } from "../../../src/real-code/replay/script.ts";
import { takeObservations } from "../../../src/spec/doubts.ts";
import { assert, takeFailure } from "../../../src/spec/errors.ts";
import type { InProcessDriver } from "../../../src/spec/model/implementation.ts";
import { OrderedId } from "../../../src/spec/values/ids.ts";
import { value } from "../../../src/spec/values/value.ts";

class Entry {
  term = 1;
}

class Log extends Entry {
  get last(): number {
    return this.term;
  }
}

/** Returns the notes since the last call, as "name: message". */
function takeNotes(): string[] {
  return takeObservations().flatMap((one) =>
    one.type === "note" ? `${one.note.name}: ${one.note.message}` : [],
  );
}

beforeEach(() => void takeNotes());

describe("plain JSON", () => {
  const circle: { self?: object } = {};
  circle.self = circle;

  test.each([
    ["an instance of Map", new Map()],
    ["an instance of Set", new Set()],
    ["an instance of Date", new Date(0)],
    ["an instance of Buffer", Buffer.of(1)],
    ["a bigint", 1n],
    ["Infinity", Infinity],
    ["an object that contains itself", circle],
  ])("does not include %s", (words, body) => {
    for (const reader of ["library", "spec"] as const)
      expect(() => plainJson({ body }, reader)).toThrow(`is not plain JSON, but ${words}`);
  });

  test.each([
    ["an instance of Log", new Log()],
    ["an instance of Error", new Error("lost")],
    ["an instance of ArrayBuffer", new ArrayBuffer(1)],
    ["a function", () => 1],
    ["a symbol", Symbol("leader")],
    ["an id", List([new OrderedId("node", 1, "n1")])],
  ])("loses a part of %s, which a note says", (words, body) => {
    for (const reader of ["library", "spec"] as const) {
      expect(plainJson({ body }, reader)).toBe(JSON.stringify({ body }));
      expect(takeNotes()).toEqual([expect.stringMatching(`^body: .* is not plain JSON, but ${words}`)]);
    }
  });

  test("keeps enough of a simple instance or a sparse array for the spec, but not for the library", () => {
    expect(plainJson([undefined, new Entry()], "spec")).toBe('[null,{"term":1}]');
    expect(takeNotes()).toEqual([]);
    plainJson({ body: new Entry(), votes: [undefined] }, "library");
    expect(takeNotes()).toEqual([
      expect.stringMatching(/^body: .*an instance of Entry/),
      expect.stringMatching(/^votes: .*undefined in an array/),
    ]);
  });

  test("includes state values, and an object that occurs twice", () => {
    const entry = value({ term: 1, vote: undefined });
    expect(plainJson(List([entry, entry]), "library")).toBe('[{"term":1},{"term":1}]');
  });
});

describe("a driver function", () => {
  function resultOf(go: () => unknown): DriverReply {
    const create = () => ({ inputs: { go }, deliver() {}, view: () => ({}), digest: () => "" });
    const driver = new Driver(connectInProcess(create, 1), 1);
    const command = driver.input("go");
    return driver.result(command, driver.connection.ask([driver.reset(1), command])[1]);
  }

  test("crashes by a failed assertion, even a caught one, and the spec's action does not fail", () => {
    const failing = (): void => assert(false, "two leaders");
    const catching = (): void => expect(failing).toThrow();
    for (const go of [failing, catching])
      expect([resultOf(go).crashed, takeFailure()]).toEqual(["two leaders", null]);
  });

  const { privateKey } = generateKeyPairSync("ed25519");
  test.each([
    ["deflateSync", () => deflateSync("a")],
    ["gunzipSync", () => gunzipSync(gzipSync("a"))],
    ["pbkdf2Sync", () => pbkdf2Sync("a", "b", 1, 8, "sha256")],
    ["sign", () => sign(null, Buffer.of(1), privateKey)],
  ])("may call %s", (_, go) => {
    expect(resultOf(go).crashed).toBe(null);
  });

  test.each([
    ["deflate", () => deflate("a", () => {})],
    ["pbkdf2", () => pbkdf2("a", "b", 1, 8, "sha256", () => {})],
    ["sign", () => sign(null, Buffer.of(1), privateKey, () => {})],
    ["nextTick", () => process.nextTick(() => {})],
    ["a promise", () => Promise.resolve().then(() => {})],
  ])("must not give a callback to %s", (_, go) => {
    expect(() => resultOf(go)).toThrow("left work for later");
  });
});

describe("a message of a driver function", () => {
  function sending(body: unknown): { body: unknown; assumed: string[] } {
    const create: InProcessDriver = ({ send }) => ({
      inputs: { go: () => send({ to: 1, type: "Append", body }) },
      deliver() {},
      view: () => ({}),
      digest: () => "",
    });
    const driver = new Driver(connectInProcess(create, 1), 1);
    const command = driver.input("go");
    const { sent } = driver.result(command, driver.connection.ask([driver.reset(1), command])[1]);
    return { body: sent[0].body, assumed: [...driver.assumed] };
  }

  test.each([
    ["rebuilds each Entry", new Entry(), { term: 1 }],
    ["accepts null in place of undefined", [undefined], [null]],
  ])("assumes that the receiver %s", (claim, given, body) => {
    expect(sending(given)).toEqual({ body, assumed: [expect.stringContaining(claim)] });
    expect(takeNotes()).toEqual([]);
  });

  test("needs no assumption if it is plain", () => {
    expect(sending({ ...new Entry() }).assumed).toEqual([]);
  });

  test.each([new Log(), () => 1])("gets a note if it contains %s", (body) => {
    expect(sending(body).assumed).toEqual([]);
    expect(takeNotes()).toEqual([expect.stringContaining("is not plain JSON")]);
  });

  test.each([new Set(), new Date(0)])("is refused if it contains %s", (body) => {
    expect(() => sending(body)).toThrow("is not plain JSON");
  });
});

test.each([
  [{ links: "fifo" }, { links: null }, '"fifo" in the field "links"'],
  [{ members: "yes" }, { members: false }, '"yes" in the field "members"'],
  [{ timers: { lease: "leader", tick: "any" } }, { timers: { lease: "leader" } }, '{"tick":"any"}'],
  [{ firstIndex: "2" }, { members: false }, '"2" in the field "firstIndex"'],
  [{ timers: { lease: "leaders" } }, { timers: {} }, '{"lease":"leaders"}'],
])("the invalid part of %j in the answer to hello is ignored, with a note", (given, read, words) => {
  const hello = { protocol: 1, library: "raft", inputs: ["lease"] };
  expect(readHello({ ...hello, ...given })).toEqual(expect.objectContaining(read));
  expect(takeNotes()).toEqual([expect.stringContaining(`dscheck ignores ${words}`)]);
});

describe("lines", () => {
  test.each([
    "INFO done",
    '{"level":"info"}',
    '{"level":"warn","error":"slow disk"}',
    "null",
    '{"view":{"n":2}}',
  ])("that answer no command are quoted: %s", (stray) => {
    const answer = '{"view":{"n":1}}';
    expect(strayLineFailure([answer, stray])).toContain(`(${stray})`);
    if (!stray.includes("view")) expect(strayLineFailure([stray, answer])).toContain(`(${stray})`);
  });

  test("end only at a line feed, however the bytes arrive", async () => {
    const bytes = [...Buffer.from("a\u2028b\u2029\r\nc\rd\nlast")].map((byte) => Buffer.of(byte));
    const stream = Readable.from(bytes, { objectMode: false });
    const lines: string[] = [];
    readLines(stream, (line) => lines.push(line));
    await once(stream, "end");
    expect(lines).toEqual(["a\u2028b\u2029", "c\rd", "last"]);
  });

  test("are written without other line separators", () => {
    expect(jsonLines([JSON.stringify("\u0085\u2028\u2029"), "1"])).toBe('"\\u0085\\u2028\\u2029"\n1\n');
  });
});

describe("a script", () => {
  const HEADER = {
    version: 1,
    idSets: { node: ["n1"] },
    steps: 1,
    failure: { property: "Safe" },
    loopTo: null,
  };
  const STEP = { step: 1, action: "Go", text: "Go(n1)", node: "n1", arguments: {} };
  const parsed = (header: object, step: object) =>
    parseScript("a.jsonl", `${JSON.stringify(header)}\n\n${JSON.stringify(step)}\n`);

  test("needs only the fields that a replay reads", () => {
    expect(parsed(HEADER, STEP)).toMatchObject({ property: "Safe", steps: [STEP] });
  });

  test.each(Object.keys(STEP))("is refused with the line of a step that lacks %s", (field) => {
    expect(() => parsed(HEADER, { ...STEP, [field]: undefined })).toThrow(
      `a.jsonl:3: the script is damaged: the field "${field}" is missing`,
    );
  });

  test.each(Object.keys(HEADER))("is refused if its header lacks %s", (field) => {
    expect(() => parsed({ ...HEADER, [field]: undefined }, STEP)).toThrow(
      `a.jsonl:1: the script is damaged: the field "${field}"`,
    );
  });
});
