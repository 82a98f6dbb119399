import { expect, test } from "vitest";
import { Driver } from "../../../src/real-code/driver/protocol.ts";

function greet(error: string) {
  const connection = { ask: () => [JSON.stringify({ error })], errors: () => "", restart() {} };
  return () => new Driver(connection, 1, { digest: false });
}

test("the error for a rejected field of hello names the remedy", () => {
  expect(greet("unknown field digest")).toThrow(
    "the driver rejected hello: unknown field digest; let the driver ignore the fields that it does not know",
  );
});

test("another rejection of hello gets no such remedy", () => {
  expect(greet("no licence")).toThrow(/^the driver rejected hello: no licence$/);
});
