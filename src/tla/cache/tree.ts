/** A decision tree of results. An expression's next input depends on its earlier inputs, so there is no flat key. */
import type { Value } from "../values/value.ts";
import { digestOf, type Key, matches, wordsIn } from "./keys.ts";
import type { Input, Recording } from "./recording.ts";

const NODE_WORDS = 24;
/** A larger key or result is not stored. */
const VALUE_WORDS_MAX = 2 ** 13;

export class Tree {
  /** The key that leads here from the parent. */
  readonly key: Key;
  /** The input to read next. Null in a leaf. */
  input: Input | null = null;
  result: Value | null = null;
  /** The work that `result` took. */
  work = 0;
  #first: Tree | null = null;
  /** By digest. Of two children with one digest, the later one stays. */
  #others: Map<Key, Tree> | null = null;

  constructor(key: Key) {
    this.key = key;
  }

  child(key: Key): Tree | null {
    const first = this.#first;
    if (first === null || first.key === key) return first;
    const other = this.#others?.get(digestOf(key));
    if (other !== undefined && matches(other.key, key)) return other;
    return matches(first.key, key) ? first : null;
  }

  /** Stores a result under its inputs. Returns the estimated number of words by which the tree has grown. */
  add({ inputs, keys, work }: Recording, result: Value): number {
    let node: Tree = this;
    let words = 0;
    for (let at = 0; at < inputs.length; at++) {
      node.#ask(inputs[at]);
      const known = node.child(keys[at]);
      const more = known === null ? NODE_WORDS + wordsIn(keys[at], VALUE_WORDS_MAX) : 0;
      if (more > VALUE_WORDS_MAX) return words;
      words += more;
      node = known ?? node.#grow(keys[at]);
    }
    const more = wordsIn(result, VALUE_WORDS_MAX);
    if (more > VALUE_WORDS_MAX) return words;
    node.#ask(null);
    node.result = result;
    node.work = work;
    return words + more;
  }

  /** Sets `input`. The children for another input are dropped, so that each path describes one real evaluation. */
  #ask(input: Input | null): void {
    if (this.input === input) return;
    this.input = input;
    this.result = this.#first = this.#others = null;
  }

  #grow(key: Key): Tree {
    const child = new Tree(key);
    if (this.#first === null) this.#first = child;
    else {
      this.#others ??= new Map();
      this.#others.set(digestOf(key), child);
    }
    return child;
  }
}
