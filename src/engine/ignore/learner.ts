/**
 * The test of an `m.ignore` that the spec declares without one. It is learned in attempts, and each attempt is a search.
 *
 * Within an attempt the test is fixed: a message is dropped if its delivery has no effect now (no-effect.ts), unless an
 * earlier attempt has found that it must be kept. The workers note each drop, and each change of a receiver's variable.
 * The changes form a graph on the values of that variable. The attempt is refuted if a message was dropped at a value from
 * which the graph leads to a value that would not drop it. The next attempt keeps the message at all such values.
 *
 * An attempt that is not refuted has missed nothing. Take a behaviour that keeps all messages, and assume that the attempt
 * has followed it up to some step. Then the graph has all changes so far, so delivering a dropped message has no effect.
 * Any other step is also possible without the dropped messages, or ignore-watch.ts would have switched `m.ignore` off.
 *
 * States are stored renamed, so a drop and a later change may be noted under different names. Both are therefore closed
 * under renaming. The notes are in shared memory, so one worker can verify them all, and checkpoints include them.
 */

import type { MessagesToKeep } from "../../spec/state/ignoring.ts";
import type { Engine } from "../engine.ts";
import { KeySet } from "../key-set.ts";
import { ObjectionError } from "../objections/objection-error.ts";
import { NOTE_TAGS } from "../parts/note-tags.ts";
import { ROW } from "../parts/part-table.ts";
import { avalanche } from "../parts/words.ts";
import { type Renaming, swapsOf } from "../symmetry/renamings.ts";
import type { FilteredLink, LearnedTest } from "./ignored.ts";
import { NoEffect } from "./no-effect.ts";

export const FIRST_ATTEMPT: MessagesToKeep = { rounds: 1, kept: [], keptTypes: [] };

/** From this attempt on, a wrong drop keeps all messages of its type. Otherwise each message could cost an attempt. */
const TYPES_FROM_ATTEMPT = 3;

/** An attempt that is refuted before its end has learned less, so this many such attempts do not count. */
const EARLY_ATTEMPTS_MAX = 8;

/** The tags of notes (see `saveNote`): [change, slot, after, before] and [drop, ordinal of the link, message, value]. */
const NOTE = NOTE_TAGS.learner;

type Triple = readonly [number, number, number];
type Rename = (one: Triple, swap: Renaming) => Triple;
/** A set of triples, indexed by their first two members. */
type Triples = Map<number, Set<number>>[];

export class IgnoreLearner implements LearnedTest {
  readonly #engine: Engine;
  readonly #learned: MessagesToKeep;
  readonly #kept: ReadonlySet<number>;
  readonly #noEffect: NoEffect;
  /** The notes that this worker has saved. Looking here is faster than saving a note again. */
  readonly #saved = new KeySet(4);
  readonly #key = new Int32Array(4);

  constructor(engine: Engine, learned = FIRST_ATTEMPT) {
    this.#engine = engine;
    this.#learned = learned;
    this.#kept = new Set(learned.kept);
    this.#noEffect = new NoEffect(engine.transitions);
  }

  isIgnored(link: FilteredLink, message: number, value: number): boolean {
    if (!this.#noEffect.holds(link, message, value)) return false;
    if (this.#kept.size > 0 && this.#kept.has(this.#hashOf(link, message, value))) return false;
    const { keptTypes } = this.#learned;
    return keptTypes.length === 0 || !keptTypes.includes(this.#typeOf(link, message));
  }

  noteDrop(link: FilteredLink, message: number, value: number): void {
    this.#save(NOTE.drop, link.ordinal, message, value);
  }

  noteChange(slot: number, before: number, after: number): void {
    if (before !== after) this.#save(NOTE.change, slot, after, before);
  }

  #save(tag: number, at: number, first: number, second: number): void {
    const key = this.#key;
    key[0] = -tag;
    key[1] = at;
    key[2] = first;
    key[3] = second;
    if (this.#saved.has(key)) return;
    this.#saved.add(key);
    this.#engine.parts.saveNote([tag, at, first, second]);
  }

  /** Tests all drops of the attempt so far. Returns null if none is refuted, and "unknown" if `mustEnd` cut it short. */
  verify(mustEnd: () => boolean, isEarly = false): ObjectionError | "unknown" | null {
    const { parts, ignored } = this.#engine;
    const earlier = this.#closed(NOTE.change, mustEnd, ([slot, after, before], swap) => {
      const kind = parts.kindAt[slot];
      return [swap.slots[slot], parts.rename(kind, after, swap), parts.rename(kind, before, swap)];
    });
    const drops = this.#closed(NOTE.drop, mustEnd, ([ordinal, message, value], swap) => {
      const { slot, by } = ignored.links[ordinal];
      const link = ignored.linksAt[swap.slots[slot]].find((other) => other.by === by)!;
      return [link.ordinal, parts.renameMessage(slot, message, swap), parts.rename(by.ordinal, value, swap)];
    });
    if (earlier === null || drops === null) return "unknown";
    const { rounds: attempts, earlyRounds: earlyBefore = 0 } = this.#learned;
    const early = Math.min(earlyBefore + Number(isEarly), EARLY_ATTEMPTS_MAX);
    const [kept, keptTypes] = [new Set(this.#kept), new Set(this.#learned.keptTypes)];
    let isRefuted = false;
    for (const link of ignored.links)
      for (const [message, dropped] of drops[link.ordinal] ?? []) {
        if (mustEnd()) return "unknown";
        const graph = earlier[link.receiver] ?? new Map<number, Set<number>>();
        const isIgnored = (value: number): boolean => this.isIgnored(link, message, value);
        // These values keep the message, or lead to one that does. The loop also visits the values that it adds.
        const needing = new Set([...graph.keys(), ...dropped].filter((value) => !isIgnored(value)));
        for (const value of needing) for (const before of graph.get(value) ?? []) needing.add(before);
        if (needing.isDisjointFrom(dropped)) continue;
        isRefuted = true;
        if (attempts - early >= TYPES_FROM_ATTEMPT) keptTypes.add(this.#typeOf(link, message));
        else for (const value of needing) if (isIgnored(value)) kept.add(this.#hashOf(link, message, value));
      }
    if (!isRefuted) return null;
    const keeps = { kept: [...kept], keptTypes: [...keptTypes].sort() };
    return new ObjectionError({
      reason: "wrong-drop",
      because: "m.ignore dropped a message that has an effect later",
      learned: { rounds: attempts + 1, earlyRounds: early, ...keeps },
    });
  }

  /** Returns the notes with a tag, and all their renamings; null if `mustEnd` cut that short. */
  #closed(tag: number, mustEnd: () => boolean, rename: Rename): Triples | null {
    const { model, parts } = this.#engine;
    const swaps = swapsOf(model, parts.names, true);
    const all: Triples = [];
    const pending: Triple[] = [];
    for (const [about, at, first, second] of parts.notes())
      if (about === tag) pending.push([at, first, second]);
    for (let one = pending.pop(); one !== undefined; one = pending.pop()) {
      if (mustEnd()) return null;
      const [at, first, second] = one;
      all[at] ??= new Map();
      const seconds = all[at].get(first) ?? new Set();
      if (seconds.has(second)) continue;
      all[at].set(first, seconds.add(second));
      for (const swap of swaps) pending.push(rename(one, swap));
    }
    return all;
  }

  /** Returns a 53-bit hash of the contents of a message and a value. Unlike their ids, it is the same in every attempt. */
  #hashOf({ slot, by }: FilteredLink, message: number, value: number): number {
    const { parts, memory } = this.#engine;
    const [one, other] = [parts.rowOf(parts.messageKindAt(slot), message), parts.rowOf(by.ordinal, value)];
    const salt = (parts.kindAt[slot] << 16) ^ by.ordinal;
    const mixed = (at: number): number =>
      avalanche(memory.arena[one + at] ^ avalanche(memory.arena[other + at] + salt));
    return (mixed(ROW.hashLow) >>> 0) * 2 ** 21 + (mixed(ROW.hashHigh) >>> 11);
  }

  #typeOf({ network }: FilteredLink, message: number): string {
    const { type } = this.#engine.parts.message(network.ordinal, message) as { readonly type?: unknown };
    return `${typeof type === "string" ? type : "untyped messages"} on ${network.name}`;
  }
}
