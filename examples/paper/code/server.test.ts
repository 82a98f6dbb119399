/** Tests server.ts with the traces of the paper's Raft. The spec plays the timers, the clients and the network. */
import { assertFollows, type PassingStep } from "dscheck";
import { expect, test } from "vitest";
import { type Disk, type Message, Server } from "./server.ts";

class Cluster {
  readonly servers = new Map<string, Server>();
  readonly outbox: Message[] = [];
  readonly #ids: readonly string[];
  #lastCommand = 0;

  constructor(ids: readonly string[]) {
    this.#ids = ids;
    for (const id of ids) this.#boot(id, { currentTerm: 0, votedFor: null, log: [] });
  }

  take({ action, node, arguments: given }: PassingStep): void {
    const server = this.servers.get(node!)!;
    if (action === "Timeout") server.timeout();
    else if (action === "SendAppend") server.replicate(given.j as string);
    else if (action === "AdvanceCommit") server.advanceCommit();
    else if (action === "Restart") this.#boot(node!, server.disk);
    else if (action !== "ClientRequest") server.receive(given.message as Message);
    else if (server.propose(this.#lastCommand + 1)) this.#lastCommand++;
  }

  #boot(id: string, disk: Disk): void {
    this.servers.set(id, new Server(id, this.#ids, disk, (message) => this.outbox.push(message)));
  }
}

function stateOf({ servers }: Cluster) {
  const fields = [...servers].map(([id, { disk, role, commitIndex }]) => [
    id,
    { ...disk, role, commitIndex },
  ]);
  return { server: Object.fromEntries(fields) };
}

test.each([3, 5])("%i servers follow the spec", { timeout: 60_000 }, async (nodes) => {
  const { missed } = await assertFollows(new URL("../raft.ts", import.meta.url), {
    nodes,
    parameters: { maxTerm: 4, requests: 3 },
    faults: { restart: 1 },
    start: ({ server }) => new Cluster(Object.keys(server as object)),
    step: (cluster, step) => cluster.take(step),
    read: stateOf,
    sent: (cluster) => cluster.outbox.splice(0),
    tryDisabled: ["Timeout", "ClientRequest", "SendAppend", "AdvanceCommit"],
  });
  expect(missed).toEqual({ actions: [], goals: [] });
});
