/** Returns the seeded source of the choices in random walks. */
import { drawing, fraction } from "../values/chance.ts";

export function chooser(seed: number) {
  let draws = 0;
  const below = (count: number): number => Math.floor(drawing(() => `${seed} ${draws++}`, fraction) * count);
  return {
    pick: <T>(items: readonly T[]): T | undefined => items[below(items.length)],
    *shuffled<T>(items: readonly T[]): Generator<T> {
      for (const left = [...items]; left.length > 0; ) yield left.splice(below(left.length), 1)[0]!;
    },
  };
}
