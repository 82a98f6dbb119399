/** A queue of the states that wait for their expansion. It holds them in blocks of words, and frees a block once it is read. */
import type { Ids } from "../model-steps.ts";
import type { PendingDeliveries } from "./macrosteps.ts";

const BLOCK_WORDS = 2 ** 12;

/** Three numbers, and the lengths of two lists. */
const FIXED_WORDS = 5;

export interface QueuedState extends PendingDeliveries {
  /** The number of the state, in the order of storing. */
  readonly number: number;
  /** The number of steps of the run to the state, and the kinds of its events. */
  readonly depth: number;
  readonly events: readonly number[];
}

interface Block {
  readonly words: Int32Array;
  readAt: number;
  end: number;
}

export class StateQueue {
  bytes = 0;
  readonly #blocks: Block[] = [];

  get isEmpty(): boolean {
    return this.#blocks.length === 0;
  }

  push(state: Ids, { number, depth, cutCount, events, refused }: QueuedState): void {
    const block = this.#blockFor(FIXED_WORDS + events.length + refused.length + state.length);
    const { words } = block;
    words[block.end++] = number;
    words[block.end++] = depth;
    words[block.end++] = cutCount;
    writeList(block, events);
    writeList(block, refused);
    words.set(state, block.end);
    block.end += state.length;
  }

  /** Removes the oldest state, and writes it to `state`. The queue must not be empty. */
  shift(state: Ids): QueuedState {
    const [block] = this.#blocks;
    const { words } = block;
    const number = words[block.readAt++];
    const depth = words[block.readAt++];
    const cutCount = words[block.readAt++];
    const events = readList(block);
    const refused = readList(block);
    for (let slot = 0; slot < state.length; slot++) state[slot] = words[block.readAt++];
    if (block.readAt === block.end) this.bytes -= this.#blocks.shift()!.words.byteLength;
    return { number, depth, cutCount, events, refused };
  }

  #blockFor(wordCount: number): Block {
    const last = this.#blocks.at(-1);
    if (last !== undefined && last.end + wordCount <= last.words.length) return last;
    const block = { words: new Int32Array(Math.max(BLOCK_WORDS, wordCount)), readAt: 0, end: 0 };
    this.#blocks.push(block);
    this.bytes += block.words.byteLength;
    return block;
  }
}

function writeList(block: Block, list: readonly number[]): void {
  block.words[block.end++] = list.length;
  for (const word of list) block.words[block.end++] = word;
}

function readList(block: Block): number[] {
  const list: number[] = [];
  for (let left = block.words[block.readAt++]; left > 0; left--) list.push(block.words[block.readAt++]);
  return list;
}
