/** The notes about the ids and networks that a fault of `--faults` skips. */
import { expect, test } from "vitest";
import { defineSpec, type Model, type NetworkKind } from "../../../src/index.ts";
import type { IdSet } from "../../../src/spec/values/ids.ts";

type Declare = (m: Model, servers: IdSet) => void;

function notesOf(declare: Declare, faults: Readonly<Record<string, number>>): string[] {
  const spec = defineSpec({
    name: "scope",
    model(m) {
      const servers = m.scalarset("server", 2);
      m.network("peers", servers, { kind: "fifo" });
      const term = m.perNode("term", servers, 0, { persistent: false });
      m.action("Start", { i: servers }, (s, { i }) => s.set(term, i, 1));
      declare(m, servers);
    },
  });
  return spec.instantiate(spec.resolve(faults)).notes.map(({ kind, name }) => `${kind}:${name}`);
}

const clients: Declare = (m) =>
  void m.perNode("paid", m.scalarset("client", 1), false, { persistent: false });

const network =
  (kind: NetworkKind): Declare =>
  (m, servers) =>
    void m.network("requests", servers, { kind });

const named =
  (declare: Declare): Declare =>
  (m, servers) => {
    declare(m, servers);
    m.faults(servers);
  };

test.each(["restart", "amnesia"])("%s gets a note if it skips ids with the option persistent", (fault) => {
  expect(notesOf(clients, { [fault]: 1 })).toEqual(["fault-scope:client"]);
});

test("disconnect gets a note if it skips a network that could lose messages", () => {
  expect(notesOf(network("bag"), { disconnect: 1 })).toEqual(["fault-scope:requests"]);
});

test.each<[string, Declare, Readonly<Record<string, number>>]>([
  ["the spec chooses its ids", named(clients), { restart: 1 }],
  [
    "the other ids declare no persistence",
    (m) => void m.perNode("paid", m.scalarset("client", 1), 0),
    { restart: 1 },
  ],
  ["the fault is off", clients, { restart: 0 }],
  ["the fault loses no data", clients, { partition: 1 }],
  ["the spec calls m.faults", named(network("bag")), { disconnect: 1 }],
  ["loss covers the network", network("bag"), { disconnect: 1, loss: 1 }],
  ["a sent-set includes the faults", network("sent-set"), { disconnect: 1, duplication: 1 }],
])("there is no note if %s", (_, declare, faults) => {
  expect(notesOf(declare, faults)).toEqual([]);
});
