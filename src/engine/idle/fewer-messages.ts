/**
 * Tests that an invariant stays true, and that a goal or premise stays false, if any messages are missing from a state.
 *
 * The test is exhaustive. Each new evaluation is repeated without one message, for each message on the links that it
 * read. These evaluations are tested in the same way, so all subsets are reached. They are memoized and audited like
 * all others. Their states may be unreachable, so a different answer is no finding: it only switches the reduction off.
 *
 * With fewer messages, a function may read other variables. These reads join the key of the first evaluation, so the
 * test is repeated when those variables have other values. They are not marked BEYOND, as a tree may drop such reads.
 */

import { inWords } from "../evaluation/call-frame.ts";
import { BEYOND } from "../evaluation/decision-tree.ts";
import { REMOVE } from "../parts/operations.ts";
import type { PartStore } from "../parts/part-store.ts";
import type { AnswerWithReads, AskedCheck, Checks } from "../properties/checks.ts";

/** With more subsets for one evaluation, the test would cost more than the reduction saves. */
const SUBSETS_MAX = 1024;

export class FewerMessages {
  readonly #parts: PartStore;
  readonly #checks: Checks;
  readonly #links: ReadonlySet<number>;
  readonly #off: (because: string) => void;
  /** The results within the outermost call of `test`, by state. A full decision tree would not memoize them. */
  #tested: Map<string, AnswerWithReads> | null = null;

  /** `links`: the slots from which messages may be missing. `off` is called if the test fails. */
  constructor(parts: PartStore, checks: Checks, links: ReadonlySet<number>, off: (because: string) => void) {
    this.#parts = parts;
    this.#checks = checks;
    this.#links = links;
    this.#off = off;
  }

  /** Tests a new evaluation. Returns it with the reads of the test. */
  test(asked: AskedCheck, path: AnswerWithReads): AnswerWithReads {
    const { kind, name } = asked.check;
    if (path.answer !== (kind === "invariant")) return path;
    const slots = this.#checks.ownReads(path).map(({ slot }) => slot);
    const links = [...new Set(slots.filter((slot) => this.#links.has(slot)))];
    const subsetCount = this.#subsetCount(links, asked.after);
    if (subsetCount === 1) return path;
    if (subsetCount > SUBSETS_MAX) {
      this.#off(
        `${inWords(kind, name)} reads too many messages to try all their subsets (give it ranges, so that each instance reads one link)`,
      );
      return path;
    }
    const outer = this.#tested;
    this.#tested ??= new Map();
    try {
      return this.#testLinks(asked, path, links, this.#tested);
    } finally {
      this.#tested = outer;
    }
  }

  #testLinks(
    asked: AskedCheck,
    path: AnswerWithReads,
    links: readonly number[],
    tested: Map<string, AnswerWithReads>,
  ): AnswerWithReads {
    const { check, instance, after } = asked;
    const reads = new Set(path.reads);
    for (const ids of this.#withOneLess(links, after)) {
      const key = ids.join();
      const other = tested.get(key) ?? this.#checks.pathOf(check, instance, ids);
      tested.set(key, other);
      for (const read of other.reads) reads.add(read);
      if (other.answer === path.answer) continue;
      this.#off(`${inWords(check.kind, check.name)} depends on whether a message has left the network`);
      break;
    }
    const own = [...reads].filter((read) => read < BEYOND);
    const audited = [...reads].filter((read) => read >= BEYOND && !reads.has(read - BEYOND));
    return { answer: path.answer, reads: [...own, ...audited] };
  }

  *#withOneLess(links: readonly number[], ids: Int32Array): Generator<Int32Array> {
    const parts = this.#parts;
    for (const link of links)
      for (const message of parts.messagesIn(parts.kindAt[link], ids[link], false)) {
        const removal = parts.internOperationWords(link, REMOVE, message);
        yield ids.with(link, parts.operations.apply(removal, ids[link]));
      }
  }

  #subsetCount(links: readonly number[], ids: Int32Array): number {
    const parts = this.#parts;
    let count = 1;
    for (const link of links) {
      // A link holds pairs of a message and its number of copies.
      const pairs = parts.content(parts.kinds[parts.kindAt[link]], ids[link]);
      for (let at = 1; at < pairs.length; at += 2) count *= pairs[at] + 1;
    }
    return count;
  }
}
