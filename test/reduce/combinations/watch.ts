/** The code that both families of watched protocols share. A handler's reaction is a hash of what it sees, so no two seeds are alike. */
import { Record, Set } from "immutable";
import type { ModelValue } from "../../../src/spec/values/ids.ts";

/** Gets each combination of values that a property sees, as a text without ids. Returns whether the property holds. */
export type Watch = (property: "State" | "Step", text: string) => boolean;

export type Node = ModelValue<"node">;
export type Message = { type: string; from: Node; to: Node; term: number; n: number };

export const Server = Record({ term: 0, data: 0, scratch: 0, peer: null as Node | null, heard: Set<Node>() });
export type Server = ReturnType<typeof Server>;

/** Returns a number below `limit`, which is always the same for the same question. */
export type Choose = (question: string, limit: number) => number;

export function chooser(...situation: readonly (string | number | boolean)[]): Choose {
  return (question, limit) => {
    let hash = 0x811c9dc5;
    for (const letter of `${situation} ${question}`)
      hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193) ^ (hash >>> 15);
    return (Math.imul(hash ^ (hash >>> 13), 0x85ebca6b) >>> 8) % limit;
  };
}

/** Changes at most one field of a record, but never its term. */
export function edited(me: Server, peer: Node, choose: Choose): Server {
  const value = choose("value", 3);
  const edits = [{}, { data: value }, { scratch: value }, { peer }, { heard: me.heard.add(peer) }];
  return me.merge(edits[choose("edit", edits.length)]);
}

/** The things about its own record on which a handler may depend. */
export const GLANCES: readonly ((me: Server, peer: Node) => number | boolean)[] = [
  (me) => me.data,
  (me) => me.scratch,
  (me) => me.heard.size,
  (me, peer) => me.peer === peer,
];
