/** specs/classic/two-phase-commit.ts with one Map of resource managers and one Set of messages. It has the same states. */
import { defineSpec, integer, type ModelValue, value } from "dscheck";
import { Set } from "immutable";

type Manager = ModelValue<"rm">;
type Phase = "working" | "prepared" | "committed" | "aborted";
type Message = { readonly type: "Prepared"; readonly from: Manager } | { readonly type: "Commit" | "Abort" };

const COMMIT = value<Message>({ type: "Commit" });
const ABORT = value<Message>({ type: "Abort" });

export default defineSpec({
  name: "two-phase-commit-collections",
  parameters: { nodes: integer({ default: 3, min: 1, max: 12, meaning: "resource managers" }) },
  model(m, p) {
    const managers = m.scalarset("rm", p.nodes);
    const phase = m.cell(
      "phase",
      managers.toMap((): Phase => "working"),
    );
    const coordinator = m.cell<"init" | "committed" | "aborted">("coordinator", "init");
    const prepared = m.cell("prepared", Set<Manager>());
    const messages = m.cell("messages", Set<Message>());

    m.action("CoordinatorReceivesPrepared", { message: messages }, (s, { message }) => {
      if (message.type !== "Prepared" || s.get(coordinator) !== "init") return;
      return s.update(prepared, (set) => set.add(message.from));
    });

    m.action("CoordinatorCommits", (s) => {
      if (s.get(coordinator) !== "init" || s.get(prepared).size !== managers.size) return;
      return s.set(coordinator, "committed").update(messages, (sent) => sent.add(COMMIT));
    });

    m.action("CoordinatorAborts", (s) => {
      if (s.get(coordinator) !== "init") return;
      return s.set(coordinator, "aborted").update(messages, (sent) => sent.add(ABORT));
    });

    m.action("Prepare", { i: managers }, (s, { i }) => {
      if (s.get(phase).get(i) !== "working") return;
      return s
        .update(phase, (all) => all.set(i, "prepared"))
        .update(messages, (sent) => sent.add(value<Message>({ type: "Prepared", from: i })));
    });

    m.action("ChooseToAbort", { i: managers }, (s, { i }) =>
      s.get(phase).get(i) === "working" ? s.update(phase, (all) => all.set(i, "aborted")) : undefined,
    );

    m.action("ReceiveCommit", { i: managers }, (s, { i }) =>
      s.get(messages).has(COMMIT) ? s.update(phase, (all) => all.set(i, "committed")) : undefined,
    );

    m.action("ReceiveAbort", { i: managers }, (s, { i }) =>
      s.get(messages).has(ABORT) ? s.update(phase, (all) => all.set(i, "aborted")) : undefined,
    );

    m.invariant(
      "Consistent",
      (s) => !(s.get(phase).includes("committed") && s.get(phase).includes("aborted")),
    );
    m.reachable("AllCommitted", (s) => managers.every((i) => s.get(phase).get(i) === "committed"));
    m.reachable("AllAborted", (s) => managers.every((i) => s.get(phase).get(i) === "aborted"));
  },
});
