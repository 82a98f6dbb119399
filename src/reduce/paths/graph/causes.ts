/**
 * Lemma 4: the *causes* of a vertex or a message are budgeted steps that have happened whenever a node is there, or the message is
 * sent. So a node cannot receive a message whose causes include a budgeted step that the node has yet to make. Such a delivery
 * waits. Without this rule, the graphs would have many impossible vertices.
 *
 * The first way to a vertex or a message gives its causes. A later way may need fewer, so they are only right after `settle`.
 */
import type { LocalCall, LocalMessage } from "../local/calls.ts";
import type { Edge, Graph, Vertex } from "./graph.ts";

export interface WaitingDelivery {
  readonly vertex: Vertex;
  readonly call: LocalCall;
}

export class Causes {
  readonly #graph: Graph;
  /** By the id of a message. */
  readonly #ofMessages: number[] = [];
  #waiting: WaitingDelivery[] = [];

  constructor(graph: Graph) {
    this.#graph = graph;
  }

  of(message: LocalMessage | null): number {
    return message === null ? 0 : this.#ofMessages[message.id];
  }

  /** Call this when a message is first sent. */
  begin(message: LocalMessage, causes: number): void {
    while (this.#ofMessages.length <= message.id) this.#ofMessages.push(0);
    this.#ofMessages[message.id] = causes;
  }

  /** Returns whether a call may be tried at a vertex now. Otherwise `settle` may return it later. */
  admits(vertex: Vertex, call: LocalCall): boolean {
    if (!this.#mustWait(vertex, call)) return true;
    this.#waiting.push({ vertex, call });
    return false;
  }

  /** Lowers the causes until every edge keeps them true. Returns the deliveries that no longer wait. */
  settle(): WaitingDelivery[] {
    if (this.#waiting.length === 0) return [];
    for (let hasLowered = true; hasLowered;) {
      hasLowered = false;
      for (const edge of this.#graph.edges) if (this.#lower(edge)) hasLowered = true;
    }
    const released = this.#waiting.filter(({ vertex, call }) => !this.#mustWait(vertex, call));
    if (released.length > 0)
      this.#waiting = this.#waiting.filter(({ vertex, call }) => this.#mustWait(vertex, call));
    return released;
  }

  #mustWait({ node, spent }: Vertex, { message }: LocalCall): boolean {
    return (this.of(message) & this.#graph.nodes[node].own & ~spent) !== 0;
  }

  /** Returns whether an edge has lowered the causes of its target or of its messages. */
  #lower({ from, move: { to }, label, messages }: Edge): boolean {
    const ofMessages = this.#ofMessages;
    let received = messages === null ? 0 : -1;
    if (messages !== null) for (const { id } of messages) received &= ofMessages[id];
    const causes = from.causes | received | this.ofBudgeted(from.spent ^ to.spent);
    let lost = to.causes & ~causes;
    to.causes &= causes;
    for (const { id } of label.sends) {
      lost |= ofMessages[id] & ~causes;
      ofMessages[id] &= causes;
    }
    return lost !== 0;
  }

  /** Returns the causes that a step adds by making the budgeted step with this bit, or none. */
  ofBudgeted(bit: number): number {
    return bit === 0 ? 0 : bit | this.#graph.budgetedSteps.earlier[31 - Math.clz32(bit)];
  }
}
