/**
 * The messages that a walk holds back for a while. Holding only orders steps, so it spends no fault and adds no
 * behaviour. Most bugs of consensus protocols need normal progress among some nodes, while others hear nothing.
 */
import { drawnFor, type Random } from "./random.ts";
import type { Choice } from "./system.ts";

/** Returns whether a choice from one node to another must wait. */
export type Hold = (choice: Choice) => boolean;

const LINK_STRIDE = 4096;

/** Draws a hold of nothing, of the links across a split of the nodes, of random links, or of random messages. */
export function drawHold(random: Random): Hold {
  const salt = random.salt();
  const form = random.fraction();
  if (form < 0.15) return () => false;
  if (form < 0.6)
    return ({ instance }) => drawnFor(salt, instance.from) < 0.5 !== drawnFor(salt, instance.to) < 0.5;
  if (form < 0.8) return ({ instance }) => drawnFor(salt, instance.from * LINK_STRIDE + instance.to) < 0.3;
  return ({ instance, content }) => drawnFor(salt, content + instance.ordinal) < 0.25;
}

/** Draws a hold that cuts off a node which has just acted, so that few other nodes learn what it did. */
export function drawIsolation(random: Random, node: number): Hold {
  const salt = random.salt();
  const companyShare = random.pick([0, 0, 0.3]);
  const isCutOff = (other: number): boolean => other === node || drawnFor(salt, other) < companyShare;
  if (random.chance(0.5)) return ({ instance }) => isCutOff(instance.from) && !isCutOff(instance.to);
  return ({ instance }) => isCutOff(instance.from) !== isCutOff(instance.to);
}
