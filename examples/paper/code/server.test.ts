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

/** Read as much as you can: a wrong `matchIndex` may need five terms to show in a log or a message. */
function fieldsOf({ disk, role, commitIndex, nextIndex, matchIndex }: Server) {
  return { ...disk, role, commitIndex, ...(role === "leader" && { nextIndex, matchIndex }) };
}

test.each([3, 5])("%i servers follow the spec", { timeout: 60_000 }, async (nodes) => {
  const { missed } = await assertFollows(new URL("../raft.ts", import.meta.url), {
    nodes,
    parameters: { maxTerm: 4, requests: 3 },
    faults: { restart: 1 },
    start: ({ server }) => new Cluster(Object.keys(server as object)),
    step: (cluster, step) => cluster.take(step),
    read: ({ servers }) => ({ server: new Map([...servers].map(([id, server]) => [id, fieldsOf(server)])) }),
    sent: (cluster) => cluster.outbox.splice(0),
    tryDisabled: ["Timeout", "ClientRequest", "SendAppend", "AdvanceCommit"],
  });
  expect(missed).toEqual({ actions: [], goals: [], guards: [] });
});
