import { assertFollows } from "dscheck";
import { test } from "vitest";
import { Primary } from "./primary.ts";
import type spec from "./spec.ts";

test("the primary follows the spec", async () => {
  await assertFollows<typeof spec, Primary>(new URL("./spec.ts", import.meta.url), {
    start: () => new Primary(["b1", "b2"]),
    step(primary, { action, received: [message] }) {
      if (action === "Write") primary.write();
      if (action === "HandleAck") primary.onAck(message.from, message.number);
      if (action === "Confirm") primary.confirm();
    },
    read: (primary) => ({ written: { p1: primary.written }, confirmed: { p1: primary.confirmed } }),
    tryDisabled: ["Confirm"],
  });
}, 60_000);
