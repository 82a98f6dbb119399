/** The map for logs of the program in this folder: the library's trace events, and five events of the application. */
import { defineMap } from "dscheck";
import type spec from "../../specs/systems/etcd-raft.ts";
import library, { type AnyLine, eventOf, mine, self, stored } from "./library-map.ts";

export default defineMap<typeof spec, AnyLine>({
  ...library,
  parameters: { ...library.parameters, nodes: 5, atomicReady: false },
  events: {
    ...library.events,
    Saved: { action: "Save", arguments: self, after: (line) => ({ disk: mine(line, stored(line)) }) },
    Transmit: { action: "Transmit", arguments: self },
    Applied: { action: "Apply", arguments: (line) => ({ ...self(line), index: eventOf(line).index }) },
    AppliedSnapshot: {
      action: "ApplySnapshot",
      arguments: self,
      after: (line) => ({ applied: mine(line, eventOf(line).index!) }),
    },
    Compacted: {
      action: "Compact",
      arguments: self,
      after: (line) => ({ disk: mine(line, { snapshot: eventOf(line).index! }) }),
    },
  },
});
