/** The types that a test gets from a spec. `npm run types` checks them. */
import { List, Record, Set } from "immutable";
import { expectTypeOf, test } from "vitest";
import {
  defineSpec,
  type FollowOptions,
  type ModelValue,
  type PassingStep,
  type Value,
} from "../../../src/index.ts";

type Node = ModelValue<"node">;

const Server = Record(
  { vote: null as Node | null, log: List<Value<{ term: number }>>(), votes: Set<Node>() },
  "Server",
);

const spec = defineSpec({
  name: "typed",
  model(m) {
    const nodes = m.scalarset("node", 2);
    return {
      server: m.perNode("server", nodes, Server()),
      acked: m.perPair("acked", [nodes, nodes], 0),
      net: m.network<{ from: Node; to: Node; term: number }>("net", nodes, { kind: "bag" }),
      writes: m.budget("writes", 1),
    };
  },
});

type Step = PassingStep<typeof spec>;
type Read = FollowOptions<typeof spec>["read"];

test("states and messages are typed as plain data", () => {
  type Message = { from: string; to: string; term: number };
  expectTypeOf<Step["received"]>().toEqualTypeOf<Message[]>();
  expectTypeOf<Step["state"]>().toEqualTypeOf<{
    server: { [node: string]: { vote: string | null; log: { term: number }[]; votes: string[] } };
    acked: { [node: string]: { [node: string]: number } };
    net: Message[];
    writes: number;
  }>();
});

test("read may return some fields, with their types", () => {
  expectTypeOf<() => { server: Map<string, { votes: globalThis.Set<string> }> }>().toExtend<Read>();
  expectTypeOf<() => { server: { n1: { vote: number } } }>().not.toExtend<Read>();
});
