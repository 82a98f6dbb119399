/** Checks a real Raft library through its driver: `dscheck raft-library --set driver=./driver --simulate`. See docs/real-code/REAL-CODE.md. */
import { defineSpec, integer, text } from "dscheck";
import { fullRaftParameters, raftLibrary } from "./raft/library.ts";

export default defineSpec({
  name: "raft-library",
  summary: "Raft's properties, checked on a real library through its driver",
  source: "Ongaro, Ousterhout 2014, figures 2 and 3",
  parameters: {
    driver: text({ default: "", meaning: "the module of the driver, or the shell command that starts it" }),
    ...fullRaftParameters,
    warnings: integer({ default: 0, simulate: 1, max: 1, meaning: "1 declares the rules that only warn" }),
    shapes: integer({
      default: 0,
      simulate: 1,
      simulateUnless: ["nodes", "learners", "spares"],
      max: 1,
      meaning: "1 also starts with other numbers of voters and learners",
    }),
    answerSeconds: integer({ default: 30, min: 1, meaning: "the longest wait for one answer of the driver" }),
  },
  assumptions: [
    {
      holds: (p) => p.driver.trim() !== "",
      meaning:
        'give the command of a driver, as in --set driver="python3 driver.py"; see docs/real-code/DRIVERS.md',
    },
  ],
  model: (m, p) =>
    raftLibrary(m, p, {
      driver: p.driver,
      directory: "current",
      answerSeconds: p.answerSeconds,
      full: true,
      warnings: p.warnings === 1,
      shapes: p.shapes === 1,
    }),
});
