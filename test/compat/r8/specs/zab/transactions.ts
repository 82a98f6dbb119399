/**
 * Zab: keeps the transactions of two requests apart, even if one leader gives both the same zxid. If they were equal
 * values, two servers could deliver different requests and violate no property.
 */
import { type Budget, type IdSet, type PerNode, type State, value } from "dscheck";
import { type Node, type ServerRecord, type Txn, zxidOf } from "./server.ts";

/**
 * The transactions that carry the number of their request:
 * none      For rules under which a leader never uses a zxid twice.
 * clashing  Those that would otherwise equal a transaction in some server's history. Other states stay as they are.
 * all       All but the first, which differs from the others by having no number.
 */
export type Numbered = "none" | "clashing" | "all";

interface Requests {
  readonly nodes: IdSet<Node>;
  readonly server: PerNode<Node, ServerRecord>;
  readonly requests: Budget;
  readonly numbered: Numbered;
}

/** Returns the transaction that leader i creates for the next request: `plain`, or a numbered one with its zxid. */
type Maker = (s: State, i: Node, plain: Txn) => Txn;

export function transactionMaker({ nodes, server, requests, numbered }: Requests): Maker {
  if (numbered === "none" || requests.limit < 2) return (_, __, plain) => plain;
  return (s, i, plain) => {
    const request = requests.limit - s.left(requests) + 1;
    if (request === 1 || request > requests.limit) return plain;
    const needsNumber = numbered === "all" || nodes.some((j) => s.get(server, j).history.includes(plain));
    return needsNumber ? value({ zxid: zxidOf(plain), by: i, request }) : plain;
  };
}
