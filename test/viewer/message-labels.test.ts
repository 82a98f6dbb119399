/** What is written at a message: its type, and no more than it takes to tell it from others of its type. */
import { expect, test } from "vitest";
import type { Itf } from "../../src/engine/step/trace.ts";
import type { MessageCopy } from "../../src/report/messages.ts";
import { messageLabels } from "../../src/viewer/app/diagram/message-labels.ts";

function labels(...messages: readonly Itf[]): string[] {
  const copies = messages.map(
    (message, id): MessageCopy => ({
      id,
      network: "net",
      from: "n1",
      to: "n2",
      message,
      sentAt: id,
      receivedAt: null,
      lostAt: null,
      discarded: false,
      duplicateOf: null,
      mergedInto: null,
    }),
  );
  return messageLabels(copies, ["net"]).map(({ type, detail }) => `${type} ${detail}`.trim());
}

const vote = (fields: Readonly<Record<string, Itf>>): Itf => ({
  type: "Vote",
  from: "n1",
  to: "n2",
  ...fields,
});

test("equal messages, or a single one, are labelled with their type", () => {
  expect(labels(vote({ term: 1 }))).toEqual(["Vote"]);
  expect(labels(vote({ term: 1 }), { ...(vote({ term: 1 }) as object), to: "n3" })).toEqual(["Vote", "Vote"]);
});

test("other messages are labelled with their differing fields, the most distinctive first", () => {
  expect(
    labels(
      vote({ lastTerm: 0, term: 1, granted: true }),
      vote({ lastTerm: 0, term: 2, granted: true }),
      vote({ lastTerm: 0, term: 3, granted: true }),
      vote({ lastTerm: 0, term: 3, granted: false }),
    ),
  ).toEqual([
    "Vote term 1, granted",
    "Vote term 2, granted",
    "Vote term 3, granted",
    "Vote term 3, not granted",
  ]);
});

test("the shortest of equally distinctive fields is shown", () => {
  expect(labels(vote({ lastTerm: 1, term: 1 }), vote({ lastTerm: 2, term: 2 }))).toEqual([
    "Vote term 1",
    "Vote term 2",
  ]);
});

test("lists and records are abbreviated", () => {
  const entry = { put: "a long value", term: 1 };
  expect(labels(vote({ entries: [] }), vote({ entries: [entry] }))).toEqual([
    "Vote no entries",
    "Vote 1 in entries",
  ]);
  expect(labels(vote({ zxid: { epoch: 1, counter: 2 } }), vote({ zxid: { epoch: 2, counter: 0 } }))).toEqual([
    "Vote zxid 1.2",
    "Vote zxid 2.0",
  ]);
});

test("a message without a type is shown as it is", () => {
  expect(labels("hello", { term: 1 })).toEqual(["hello", "{term: 1}"]);
});

test("the reply at the step that differs is labelled with the fields that it adds to the request", () => {
  const copy = { network: "net", lostAt: null, discarded: false };
  const copies = [
    { type: "Query", lastEpoch: 3 },
    { type: "Reply", lastEpoch: 3, foundEpoch: 2 },
  ].map(
    (message, id): MessageCopy => ({
      ...copy,
      ...{
        id,
        from: `n${1 + id}`,
        to: `n${2 - id}`,
        message: message as Itf,
        sentAt: id + 1,
        receivedAt: id + 2,
        duplicateOf: null,
        mergedInto: null,
      },
    }),
  );
  const detailsAt = (step: number) => messageLabels(copies, ["net"], step).map(({ detail }) => detail);
  expect([detailsAt(2), detailsAt(3)]).toEqual([
    ["", ""],
    ["", "foundEpoch 2"],
  ]);
  // A message to a third node is no reply.
  expect(messageLabels([copies[0], { ...copies[1], to: "n3" }], ["net"], 3)[1].detail).toBe("");
});
