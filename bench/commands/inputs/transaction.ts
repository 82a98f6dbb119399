/** Transaction commit without a protocol, after Gray and Lamport, "Consensus on transaction commit", 2006, section 2. */
import { defineSpec, integer, type ModelValue } from "dscheck";

type Phase = "working" | "prepared" | "committed" | "aborted";

export default defineSpec({
  name: "transaction",
  parameters: { nodes: integer({ default: 3, min: 1, max: 12, meaning: "resource managers" }) },
  model(m, p) {
    const managers = m.scalarset("rm", p.nodes);
    const phase = m.perNode<ModelValue<"rm">, Phase>("phase", managers, "working");

    m.action(
      "Prepare",
      { i: managers },
      (s, { i }) => s.get(phase, i) === "working" && s.set(phase, i, "prepared"),
    );
    m.action("Commit", { i: managers }, (s, { i }) => {
      const arePrepared = managers.every((j) => ["prepared", "committed"].includes(s.get(phase, j)));
      return arePrepared && s.set(phase, i, "committed");
    });
    m.action("Abort", { i: managers }, (s, { i }) => {
      const hasCommitted = managers.some((j) => s.get(phase, j) === "committed");
      return !hasCommitted && s.set(phase, i, "aborted");
    });
  },
});
