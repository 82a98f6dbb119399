/**
 * Checkpointing. A worker goes through a list of invoices, and asks a bank to pay each one. It saves its position on
 * disk, and continues from there after a restart. A consumer that commits its offset in a queue does the same.
 *
 * Relied on: NonePaidTwice and NoneSkipped. Together they say that each invoice is paid exactly once.
 * Broken by: a restart between the payment and the checkpoint. Bank and disk share no transaction.
 * Shortest trace: Fetch, Pay, Restart, Fetch, Pay.
 * Repair: --set idempotent=true. The worker still asks twice, but the bank ignores an invoice number that it has paid.
 * A wrong repair: --set first=checkpoint swaps the two steps. A restart between them then skips the invoice.
 *
 * Left out: several workers, batches, and failures of the bank. A checkpoint is written whole or not at all.
 *
 * To read this file: dscheck tries all actions in every order. An action returns the next state, or nothing if it
 * is disabled in the state `s`.
 * Run it with: npx dscheck FILE. --set changes a parameter; --faults changes how many faults may happen.
 */
import { choice, defineSpec, faultBudget, flag, integer } from "dscheck";
import { List, Record } from "immutable";

/** The invoice that the worker is processing, and which of its two steps are done. */
const Task = Record({ invoice: null as number | null, isPaid: false, isSaved: false }, "Task");

export default defineSpec({
  name: "checkpoint",
  summary: "checkpointing: a restart repeats a payment unless the payment is idempotent",
  parameters: {
    idempotent: flag({ default: false, meaning: "the bank ignores an invoice that it has already paid" }),
    first: choice(["payment", "checkpoint"], {
      default: "payment",
      meaning: "whether the worker first pays an invoice or first saves its checkpoint",
    }),
    invoices: integer({ default: 3, min: 1, max: 20, meaning: "number of invoices to pay" }),
    restart: faultBudget({ default: 2, meaning: "restarts of the worker" }),
  },
  model(m, p) {
    const workers = m.scalarset("worker", 1); // one id: w1

    // On disk, and kept in a restart: the number of the last invoice that is done.
    const checkpoint = m.perNode("checkpoint", workers, 0, { persistent: true });
    // In memory, and lost in a restart.
    const task = m.perNode("task", workers, Task());
    // At the bank: the invoice number of each payment.
    const payments = m.cell("payments", List<number>());

    // This adds the action Restart, which may come between any two steps.
    m.faults(workers, { restart: p.restart });

    // The worker takes the invoice after its checkpoint.
    m.action("Fetch", { w: workers }, (s, { w }) => {
      if (s.get(task, w).invoice !== null || s.get(checkpoint, w) === p.invoices) return;
      return s.set(task, w, Task({ invoice: s.get(checkpoint, w) + 1 }));
    });

    // The worker asks the bank to pay. A restart does not undo the payment.
    m.action("Pay", { w: workers }, (s, { w }) => {
      const { invoice, isPaid, isSaved } = s.get(task, w);
      if (invoice === null || isPaid) return;
      if (p.first === "checkpoint" && !isSaved) return;
      const asked = s.update(task, w, (now) => now.set("isPaid", true));
      if (p.idempotent && s.get(payments).includes(invoice)) return asked;
      return asked.update(payments, (all) => all.push(invoice));
    });

    m.action("SaveCheckpoint", { w: workers }, (s, { w }) => {
      const { invoice, isPaid, isSaved } = s.get(task, w);
      if (invoice === null || isSaved) return;
      if (p.first === "payment" && !isPaid) return;
      return s.set(checkpoint, w, invoice).update(task, w, (now) => now.set("isSaved", true));
    });

    m.action("Finish", { w: workers }, (s, { w }) => {
      const { isPaid, isSaved } = s.get(task, w);
      if (!isPaid || !isSaved) return;
      return s.set(task, w, Task());
    });

    // These must be true in every state.
    m.invariant("NonePaidTwice", (s) => s.get(payments).toSet().size === s.get(payments).size, {
      meaning: "no invoice is paid twice",
    });
    // Checking only the checkpoint's invoice is enough, because the checkpoint passes through every invoice in turn.
    m.invariant(
      "NoneSkipped",
      { w: workers },
      (s, { w }) => {
        const done = s.get(checkpoint, w);
        return done === 0 || s.get(payments).includes(done) || s.get(task, w).invoice === done;
      },
      {
        meaning:
          "the checkpoint never skips an unpaid invoice: the invoice that it names is either paid or still being processed",
      },
    );
    // This must be true in some state.
    m.reachable("AllPaid", (s) => s.get(payments).toSet().size === p.invoices);
    // The system may stop in such a state. Stopping in any other state is reported as a deadlock.
    m.final("AtTheEnd", (s) => workers.every((w) => s.get(checkpoint, w) === p.invoices));

    m.limit("invoices", p.invoices);
    m.simplifies({
      "one worker": "One worker pays one invoice at a time.",
      "reliable bank": "The bank never fails.",
      "atomic checkpoints": "A checkpoint is written whole or not at all.",
    });
  },
});
