/** A decision tree of results. An expression's next input depends on its earlier inputs, so there is no flat key. */
import type { TlaValue } from "../values/value.ts";
import { digestOf, type InputKey, matches, wordsIn } from "./keys.ts";
import type { Input, Recording } from "./recording.ts";

const NODE_WORDS = 24;
/** A larger key or result is not stored. */
const VALUE_WORDS_MAX = 2 ** 13;

export class ResultTree {
  /** The key that leads here from the parent. */
  readonly key: InputKey;
  /** The input to read next. Null in a leaf. */
  input: Input | null = null;
  result: TlaValue | null = null;
  /** The work that `result` took. */
  work = 0;
  #first: ResultTree | null = null;
  /** By digest. Of two children with one digest, the later one stays. */
  #others: Map<InputKey, ResultTree> | null = null;

  constructor(key: InputKey) {
    this.key = key;
  }

  child(key: InputKey): ResultTree | null {
    const first = this.#first;
    if (first === null || first.key === key) return first;
    const other = this.#others?.get(digestOf(key));
    if (other !== undefined && matches(other.key, key)) return other;
    return matches(first.key, key) ? first : null;
  }

  /** Stores a result under its inputs. Returns the estimated number of words by which the tree has grown. */
  add({ inputs, keys, work }: Recording, result: TlaValue): number {
    let node: ResultTree = this;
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

  #grow(key: InputKey): ResultTree {
    const child = new ResultTree(key);
    if (this.#first === null) this.#first = child;
    else {
      this.#others ??= new Map();
      this.#others.set(digestOf(key), child);
    }
    return child;
  }
}
