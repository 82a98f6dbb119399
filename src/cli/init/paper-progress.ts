/**
 * The progress properties that `dscheck init` adds to its copies of the paper's VR and Paxos. They add no
 * action and no variable. Without them, a gate would pass a protocol that gets stuck: a timeout is always
 * enabled, so no state is a deadlock.
 */
import { assert } from "../../base/assert.ts";

const PARAMETER = `    progress: flag({
      default: false,
      meaning: "adds fairness and the progress properties; use --simulate",
    }),
`;

export const VR_PROGRESS = `
    // --- progress ---

    // Only deliveries are fair, so a later view cannot hide one that is stuck. The properties need all
    // replicas to run.
    if (!p.progress) return;
    m.fair("weak", net);

    m.infinitelyOften("ViewChangeEnds", { i: nodes }, (s, { i }) => s.get(replica, i).status === "normal");

    m.infinitelyOften("BackupCatchesUp", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [me, other] = [s.get(replica, i), s.get(replica, j)];
      return !isPrimary(i, me) || (other.view === me.view && same(other.log, me.log));
    });

    m.infinitelyOften("RequestCommitted", { i: nodes }, (s, { i }) => {
      const me = s.get(replica, i);
      return !isPrimary(i, me) || me.commit === me.log.size;
    });
`;

export const PAXOS_PROGRESS = `
    // --- progress (section 2.4) ---

    // Prepare is not fair, so a later ballot cannot hide one that is stuck. The property needs all servers to
    // run.
    if (!p.progress) return;
    m.fair("weak", net);
    m.fair("weak", ["Propose"]);

    // A proposer decides every slot, unless it sees a higher ballot or restarts.
    m.infinitelyOften("ProposerDecides", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.phase === "idle" || slots.every((slot) => me.decided.has(slot));
    });
`;

/** Adds the parameter `progress` to the text of a spec, and ends its model with `properties`. */
export function withProgress(text: string, properties: string): string {
  const withImport = /\bflag\(/.test(text) ? text : inserted(text, " integer, type ", " flag,");
  const withParameter = inserted(withImport, "  },\n  checks: [", PARAMETER);
  return inserted(withParameter, "  },\n});\n", properties);
}

function inserted(text: string, before: string, addition: string): string {
  const at = text.lastIndexOf(before);
  assert(at >= 0, "the packaged spec has the text that follows an addition", before);
  return text.slice(0, at) + addition + text.slice(at);
}
