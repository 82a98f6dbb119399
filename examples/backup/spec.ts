/** A primary copies each write to all backups over TCP, and confirms it when all have acknowledged it. See backup.py. */
import { defineSpec, integer, type ModelValue } from "dscheck";

type Primary = ModelValue<"primary">;
type Backup = ModelValue<"backup">;

export default defineSpec({
  name: "backup",
  parameters: { writes: integer({ default: 3, min: 1, meaning: "number of client writes" }) },
  model(m, p) {
    const primary = m.scalarset("primary", 1);
    const backups = m.scalarset("backup", 2);
    const written = m.perNode("written", primary, 0);
    const confirmed = m.perNode("confirmed", primary, 0);
    const acked = m.perPair("acked", [primary, backups], 0);
    const stored = m.perNode("stored", backups, 0);
    const copies = m.network<{ from: Primary; to: Backup; number: number }>("copies", backups, {
      kind: "fifo",
      from: primary,
    });
    const acks = m.network<{ from: Backup; to: Primary; number: number }>("acks", primary, {
      kind: "fifo",
      from: backups,
    });
    const writes = m.budget("writes", p.writes);

    m.action("Write", { i: primary }, (s, { i }) => {
      const number = s.get(written, i) + 1;
      const messages = backups.map((to) => ({ from: i, to, number }));
      return s.spend(writes).set(written, i, number).send(copies, messages);
    });

    m.receive("Store", copies, (s, { from, to, number }) =>
      s.set(stored, to, number).send(acks, { from: to, to: from, number }),
    );

    m.receive("HandleAck", acks, (s, { from, to, number }) => s.set(acked, to, from, number));

    m.action("Confirm", { i: primary }, (s, { i }) => {
      const next = s.get(confirmed, i) + 1;
      if (backups.some((b) => s.get(acked, i, b) < next)) return;
      return s.set(confirmed, i, next);
    });

    m.invariant(
      "Durable",
      { i: primary, b: backups },
      (s, { i, b }) => s.get(stored, b) >= s.get(confirmed, i),
      {
        meaning: "every backup has every confirmed write",
      },
    );

    return { written, confirmed, acked, stored, copies, acks };
  },
});
