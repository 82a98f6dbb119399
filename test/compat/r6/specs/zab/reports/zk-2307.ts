/** ZOOKEEPER-2307: acceptedEpoch changes in memory although the write of its file fails. */
import { faultBudget, flag } from "dscheck";
import { defineZab } from "../define.ts";

const parameters = {
  writeError: faultBudget({ default: 1, meaning: "failed writes of a follower's acceptedEpoch file" }),
  fixed: flag({ default: false, meaning: "write the file first, and then change the value in memory" }),
};

export default defineZab<{ epochFile: number }, typeof parameters>({
  name: "zk-2307",
  parameters,
  defaults: { disconnect: 0 },
  change: (p) => ({
    fields: { epochFile: 0 },
    persistent: ["epochFile"],
    rules: ({ restarted }) => ({ restarted: (me) => restarted(me).set("acceptedEpoch", me.epochFile) }),
    // A server writes the file only when it accepts a later epoch.
    afterMessage: (me, old) =>
      me.acceptedEpoch > old.acceptedEpoch ? me.set("epochFile", me.acceptedEpoch) : me,
    declare(m, { nodes, server, net, leave }) {
      const errors = m.faultBudget("writeError", p.writeError);
      // A follower fails to write the proposed epoch, and leaves its leader.
      m.receive(
        "EpochWriteFails",
        net,
        "NEWEPOCH",
        (s, { to, epoch }) => {
          if (epoch <= s.get(server, to).acceptedEpoch) return;
          const left = leave(s.spend(errors), to);
          return p.fixed ? left : left.update(server, to, (me) => me.set("acceptedEpoch", epoch));
        },
        { fault: "write-error", by: "to" },
      );
      m.invariant(
        "CouldStart",
        { i: nodes },
        (s, { i }) => s.get(server, i).epochFile >= s.get(server, i).currentEpoch,
        { meaning: "the stored acceptedEpoch is at least currentEpoch; otherwise a server refuses to start" },
      );
    },
  }),
});
