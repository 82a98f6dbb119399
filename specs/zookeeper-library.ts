/**
 * Checks Zab's guarantees on real ZooKeeper servers, through the driver in examples/drivers/zookeeper:
 * `dscheck zookeeper-library --set driver=COMMAND --simulate --continue`. See docs/real-code/ZOOKEEPER.md.
 *
 * An election is one step, which orders the votes as ZooKeeper does. Both ends of a connection notice its loss at once.
 * The driver gives no digest, so an exhaustive search ends only if nearly all budgets are 0.
 */
import { defineSpec, faultBudget, integer, text } from "dscheck";
import { FINDINGS, findingsIn } from "./zookeeper/library/avoid.ts";
import { declareElections } from "./zookeeper/library/elections.ts";
import { declareFaults } from "./zookeeper/library/faults.ts";
import { declareInputs } from "./zookeeper/library/inputs.ts";
import { declareRecovery } from "./zookeeper/library/progress.ts";
import { declareSafety } from "./zookeeper/library/safety.ts";
import { declareSystem } from "./zookeeper/library/system.ts";
import { declareWarnings } from "./zookeeper/library/warnings.ts";

export default defineSpec({
  name: "zookeeper-library",
  summary: "Zab's guarantees, checked on a release of ZooKeeper through its driver",
  source: "Junqueira, Reed, Serafini: Zab: High-performance broadcast for primary-backup systems, DSN 2011",
  parameters: {
    driver: text({ default: "", meaning: "the module of the driver, or the shell command that starts it" }),
    nodes: integer({ default: 3, min: 3, max: 7, meaning: "servers" }),
    writes: integer({ default: 10, max: 90, meaning: "client requests, each of which creates a znode" }),
    snapshots: integer({ default: 1, meaning: "snapshots that a server takes while it serves clients" }),
    disconnect: faultBudget({ default: 6, meaning: "lost connections between a leader and a follower" }),
    restart: faultBudget({ default: 4, meaning: "killed processes, each of which starts again" }),
    progress: integer({ default: 1, meaning: "tests of Progress in one behaviour" }),
    avoid: text({
      default: "",
      meaning: "findings of docs/real-code/FINDINGS.md whose trigger is left out, such as first-entry",
    }),
    answerSeconds: integer({ default: 90, min: 1, meaning: "the longest wait for one answer of the driver" }),
  },
  assumptions: [
    {
      holds: (p) => p.driver.trim() !== "",
      meaning:
        'give the command of the driver, as in --set driver="$(node examples/drivers/build.js zookeeper 3.9.6)"',
    },
    {
      holds: (p) => findingsIn(p.avoid).every((name) => FINDINGS.includes(name)),
      meaning: `avoid may name only ${FINDINGS.join(", ")}, separated by commas`,
    },
  ],
  model(m, p) {
    const system = declareSystem(m, { ...p, avoided: findingsIn(p.avoid) });
    declareElections(m, system);
    declareInputs(m, system);
    declareFaults(m, system);
    declareSafety(m, system);
    declareRecovery(m, system);
    declareWarnings(system);
    m.final("Quiet", () => true);

    // Without a budget, no action tries to spend it.
    for (const name of ["writes", "snapshots"] as const) if (p[name] === 0) m.limit(name, 0);
    m.simplifies({
      election: "An election is one step, which orders the votes as ZooKeeper does.",
      connections: "Both ends of a connection notice its loss in one step.",
    });
  },
});
