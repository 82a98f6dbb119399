/**
 * Two-phase commit: a transaction manager and resource managers agree to commit or abort.
 *
 * Source: Gray and Lamport, "Consensus on transaction commit", ACM TODS 31(1), 2006, section 3; the counts
 * are those of TwoPhase in tlaplus/Examples (transaction_commit).
 * Abstracted away: the transaction itself, time, recovery. Messages are a set of everything ever sent, so
 * they may be delivered late, repeatedly or never. A "prepared" message to the transaction manager carries only its
 * sender, so the spec stores the set of senders. A message that is never received counts as lost.
 * Bounds: none; the model is finite.
 *
 * Consistent: no resource manager has committed while another has aborted.
 */
import { defineSpec, integer, type ModelValue } from "dscheck";
import { Set } from "immutable";

type Manager = ModelValue<"rm">;
type Phase = "working" | "prepared" | "committed" | "aborted";
type Decision = "commit" | "abort";

export default defineSpec({
  name: "two-phase-commit",
  summary: "two-phase commit without failures of the transaction manager",
  source: "Gray, Lamport: Consensus on transaction commit, ACM TODS 31(1), 2006",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 12, meaning: "number of resource managers" }),
  },
  model(m, p) {
    const managers = m.scalarset("rm", p.nodes);

    const phase = m.perNode<Manager, Phase>("phase", managers, "working");
    const coordinator = m.cell<"init" | "committed" | "aborted">("coordinator", "init");
    const prepared = m.cell("prepared", Set<Manager>());
    // All messages ever sent. `preparedSent` holds the senders of "prepared", and `decided` the decisions sent.
    const preparedSent = m.cell("preparedSent", Set<Manager>());
    const decided = m.cell("decided", Set<Decision>());

    // The undecided transaction manager notes that resource manager i is prepared; it may do so again.
    m.action("CoordinatorReceivesPrepared", { i: managers }, (s, { i }) => {
      if (s.get(coordinator) !== "init" || !s.get(preparedSent).has(i)) return;
      return s.update(prepared, (set) => set.add(i));
    });

    // The transaction manager has heard that all resource managers are prepared. It commits, and broadcasts that.
    m.action("CoordinatorCommits", {}, (s) => {
      if (s.get(coordinator) !== "init" || s.get(prepared).size !== managers.size) return;
      return s.set(coordinator, "committed").update(decided, (sent) => sent.add("commit"));
    });

    // The undecided transaction manager may abort at any time, and broadcasts that decision.
    m.action("CoordinatorAborts", {}, (s) => {
      if (s.get(coordinator) !== "init") return;
      return s.set(coordinator, "aborted").update(decided, (sent) => sent.add("abort"));
    });

    // Resource manager i sends "prepared", and leaves the decision to the transaction manager.
    m.action("Prepare", { i: managers }, (s, { i }) => {
      if (s.get(phase, i) !== "working") return;
      return s.set(phase, i, "prepared").update(preparedSent, (sent) => sent.add(i));
    });

    // Resource manager i aborts before it has prepared, and sends no message.
    m.action("ChooseToAbort", { i: managers }, (s, { i }) => {
      if (s.get(phase, i) !== "working") return;
      return s.set(phase, i, "aborted");
    });

    // Resource manager i receives the decision to commit, possibly not for the first time.
    m.action("ReceiveCommit", { i: managers }, (s, { i }) =>
      s.get(decided).has("commit") ? s.set(phase, i, "committed") : undefined,
    );

    // Resource manager i receives the decision to abort, possibly not for the first time.
    m.action("ReceiveAbort", { i: managers }, (s, { i }) =>
      s.get(decided).has("abort") ? s.set(phase, i, "aborted") : undefined,
    );

    m.invariant(
      "Consistent",
      (s) => {
        const someIs = (end: Phase): boolean => managers.some((i) => s.get(phase, i) === end);
        return !(someIs("committed") && someIs("aborted"));
      },
      { meaning: "no resource manager has committed while another has aborted" },
    );

    m.final("AllDecided", (s) => managers.every((i) => ["committed", "aborted"].includes(s.get(phase, i))));

    m.reachable("AllCommitted", (s) => managers.every((i) => s.get(phase, i) === "committed"), {
      meaning: "all resource managers can commit",
    });
    m.reachable("AllAborted", (s) => managers.every((i) => s.get(phase, i) === "aborted"), {
      meaning: "all resource managers can abort",
    });

    m.simplifies({
      "no recovery": "No manager crashes and recovers, unless --faults allows it.",
      "no transaction": "The transaction has no content.",
    });
  },
});
