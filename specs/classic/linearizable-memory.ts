/**
 * A linearizable memory: processors send requests through an interface, and each takes effect at one instant.
 *
 * Source: Lamport, "Specifying Systems", 2002, chapter 5 (InternalMemory); the variant in which the last use of
 * the interface is part of the state is SymmetryLivenessTableau in the regression suite of tlaplus/tlaplus.
 * Abstracted away: how a request travels, and caches; a processor has one request at a time.
 * Network: none; the interface shows the last request or reply.
 * Bounds: none; the model is finite.
 *
 * InterfaceIsCurrent: the interface shows the latest request or reply of the processor that used it last.
 * WritesAreRequested: a memory cell changes only when the memory executes a pending write of that value to it.
 */
import { anyOf, defineSpec, integer, type ModelValue, type State, type Value, value } from "dscheck";
import { is, Record, type RecordOf } from "immutable";

type Processor = ModelValue<"processors">;
type Address = ModelValue<"addresses">;
type Data = ModelValue<"data">;

type Request =
  | Value<{ readonly op: "read"; readonly address: Address }>
  | Value<{ readonly op: "write"; readonly address: Address; readonly data: Data }>;

interface ClientFields {
  phase: "ready" | "busy" | "done";
  /** The pending request while the phase is "busy"; otherwise null. */
  request: Request | null;
  /** After the request is executed: the value that a read returned; null after a write. */
  result: Data | null;
}
type Client = RecordOf<ClientFields>;

const Client = Record<ClientFields>({ phase: "ready", request: null, result: null }, "Client");

/** The last use of the interface: a processor, and its request or the reply to it. */
type Use = Value<{ readonly processor: Processor; readonly payload: Request | Data | null }>;

export default defineSpec({
  name: "linearizable-memory",
  summary: "a memory whose requests take effect one at a time",
  source: "Lamport: Specifying Systems, 2002, chapter 5 (InternalMemory)",
  parameters: {
    nodes: integer({ default: 2, min: 1, max: 5, meaning: "processors" }),
    addresses: integer({ default: 2, min: 1, max: 5, meaning: "number of memory cells" }),
    values: integer({ default: 2, min: 1, max: 5, meaning: "number of values that a cell can hold" }),
  },
  model(m, p) {
    const processors = m.scalarset("processors", p.nodes);
    const addresses = m.scalarset("addresses", p.addresses);
    const values = m.scalarset("data", p.values);

    // Initially the memory holds arbitrary values, and the interface shows an empty reply to any processor.
    const memory = m.perNode<Address, Data>("memory", addresses, anyOf(values));
    const client = m.perNode<Processor, Client>("client", processors, Client());
    const use = (processor: Processor, payload: Request | Data | null): Use => value({ processor, payload });
    const lastUse = m.cell("interface", anyOf(processors.map((i) => use(i, null))));

    const ask = (s: State, i: Processor, request: Request): State | undefined => {
      if (s.get(client, i).phase !== "ready") return;
      return s.set(client, i, Client({ phase: "busy", request })).set(lastUse, use(i, request));
    };

    // Idle processor i requests a read.
    m.action("RequestRead", { i: processors, address: addresses }, (s, { i, address }) =>
      ask(s, i, value({ op: "read", address })),
    );

    // Idle processor i requests a write.
    m.action("RequestWrite", { i: processors, address: addresses, data: values }, (s, bound) =>
      ask(s, bound.i, value({ op: "write", address: bound.address, data: bound.data })),
    );

    // The memory executes the request of processor i.
    m.action("Do", { i: processors }, (s, { i }) => {
      const { request } = s.get(client, i);
      if (request === null) return;
      if (request.op === "write")
        return s.set(memory, request.address, request.data).set(client, i, Client({ phase: "done" }));
      return s.set(client, i, Client({ phase: "done", result: s.get(memory, request.address) }));
    });

    // Processor i receives the result, and keeps it until its next request.
    m.action("Reply", { i: processors }, (s, { i }) => {
      const self = s.get(client, i);
      if (self.phase !== "done") return;
      return s.set(client, i, self.set("phase", "ready")).set(lastUse, use(i, self.result));
    });

    m.invariant(
      "InterfaceIsCurrent",
      (s) => {
        const { processor, payload } = s.get(lastUse);
        const { phase, request, result } = s.get(client, processor);
        return phase === "done" || is(payload, phase === "busy" ? request : result);
      },
      { meaning: "the variable `interface` holds the most recent request or reply" },
    );
    m.stepProperty(
      "WritesAreRequested",
      { address: addresses },
      (before, after, { address }) => {
        const data = after.get(memory, address);
        if (before.get(memory, address) === data) return true;
        return processors.some((i) => {
          const { request } = before.get(client, i);
          const asked = request?.op === "write" && request.address === address && request.data === data;
          return asked && after.get(client, i).phase === "done";
        });
      },
      { meaning: "a memory cell changes only when a requested write stores its value in that cell" },
    );
    m.reachable("ConcurrentRequests", (s) => processors.every((i) => s.get(client, i).phase === "busy"));

    m.simplifies({
      "one request": "A processor has one request at a time.",
      "no caches": "A request reaches the memory directly.",
    });
  },
});
