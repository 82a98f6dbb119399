/**
 * Die Hard: measure exactly four gallons with a jug of three, a jug of five, and a fountain.
 *
 * Source: the puzzle of the film "Die Hard with a Vengeance" (1995); DieHard in tlaplus/Examples.
 * Abstracted away: everything but how much water is in each jug; there is no network.
 * Bounds: none; the model is finite.
 *
 * BigIsNot4: the big jug never holds four gallons. It is false, and its counterexample solves the puzzle.
 */
import { defineSpec } from "dscheck";

const SMALL = 3;
const BIG = 5;

export default defineSpec({
  name: "die-hard",
  summary: "the puzzle of the two water jugs; the counterexample is its solution",
  source: "tlaplus/Examples, specifications/DieHard",
  parameters: {},
  model(m) {
    const small = m.cell<number>("small", 0);
    const big = m.cell<number>("big", 0);

    // Fill the small jug at the fountain.
    m.action("FillSmall", {}, (s) => s.set(small, SMALL));

    // Fill the big jug at the fountain.
    m.action("FillBig", {}, (s) => s.set(big, BIG));

    // Empty the small jug onto the ground.
    m.action("EmptySmall", {}, (s) => s.set(small, 0));

    // Empty the big jug onto the ground.
    m.action("EmptyBig", {}, (s) => s.set(big, 0));

    // Pour the small jug into the big jug, until the big jug is full or the small jug is empty.
    m.action("SmallToBig", {}, (s) => {
      const poured = Math.min(s.get(small), BIG - s.get(big));
      return s.update(small, (water) => water - poured).update(big, (water) => water + poured);
    });

    // Pour the big jug into the small jug, until the small jug is full or the big jug is empty.
    m.action("BigToSmall", {}, (s) => {
      const poured = Math.min(s.get(big), SMALL - s.get(small));
      return s.update(big, (water) => water - poured).update(small, (water) => water + poured);
    });

    m.invariant(
      "NoJugOverflows",
      (s) => s.get(small) >= 0 && s.get(small) <= SMALL && s.get(big) >= 0 && s.get(big) <= BIG,
      { meaning: "the amount of water in each jug is between 0 and the jug's capacity" },
    );
    m.invariant("BigIsNot4", (s) => s.get(big) !== 4, {
      meaning: "the big jug never holds 4 gallons (false on purpose: the counterexample solves the puzzle)",
    });
  },
});
