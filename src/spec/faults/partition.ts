/**
 * Partitions. Messages across a partition stay in flight, and may arrive after it heals. They are not dropped, because
 * late messages expose bugs, and a message that is never delivered already models a loss. There is one partition at a
 * time, and healing costs no budget. Clients and other non-nodes on a network are also assigned to a side.
 * One-way partitions overlap freely, with each other and with a partition.
 */
import { Set as ImmutableSet } from "immutable";
import type { State } from "../state/state.ts";
import type { Budget, Cell } from "../state/variables.ts";
import type { Id, IdSet } from "../values/ids.ts";
import type { Unordered } from "../values/unordered.ts";
import { value } from "../values/value.ts";
import { namesOf } from "./applied.ts";
import type { DeclaringMethods } from "./declares.ts";
import { assumedOfTime, type Environment, endsOf, type Link } from "./environment.ts";

export function declarePartition(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  const { nodes } = environment.context;
  const ends = endsOf(environment.context);
  const others = ends.filter((set) => set !== nodes);
  const half = Math.floor(nodes.size / 2);
  // A side may have no nodes only if it can hold other participants, such as clients.
  const least = others.length === 0 ? 1 : 0;
  const sides = nodes.subsets().filter((side) => side.size >= least && side.size <= half);
  const cut = sidesOf(m, environment);
  m.action(
    "Partition",
    { side: sides, ...Object.fromEntries(others.map((set) => [set.name, set.subsets()])) },
    (s, { side, ...rest }) => {
      const chosen = [side, ...Object.values(rest as Record<string, Unordered<Id>>)];
      return split(s, ends, (i) => chosen.some((some) => some.has(i)), cut, budget);
    },
    { fault: "partition" },
  );
  noteScope(environment, budget);
}

export function declareIsolation(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  const { nodes } = environment.context;
  const ends = endsOf(environment.context);
  const cut = sidesOf(m, environment);
  m.action("Isolate", { i: nodes }, (s, { i }) => split(s, ends, (j) => j === i, cut, budget), {
    fault: "partition",
  });
  noteScope(environment, budget);
}

export function declareOneWayPartition(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  const { nodes, networks } = environment.context;
  const cut = m.cell("cut", ImmutableSet<Link>());
  environment.cut = cut;
  const names = new Set<string>();
  for (const { owners } of networks) {
    const [senders, receivers] = owners as readonly [IdSet, IdSet];
    const isAmongNodes = senders === nodes && receivers === nodes;
    const name = isAmongNodes ? "CutOneWay" : `CutOneWay from ${senders.name} to ${receivers.name}`;
    if (names.has(name)) continue;
    names.add(name);
    m.action(
      name,
      { from: senders, to: receivers },
      (s, { from, to }) => {
        const before = s.get(cut);
        const link: Link = value({ from, to });
        return from !== to && !before.has(link) && s.spend(budget).set(cut, before.add(link));
      },
      { fault: "partition" },
    );
  }
  m.action("HealLinks", {}, (s) => !s.get(cut).isEmpty() && s.set(cut, ImmutableSet()));
  // The link that was cut first may heal first. With a single cut link, that step is HealLinks.
  if (budget.limit > 1)
    m.action("HealOneLink", {}, (s) => {
      const links = s.get(cut);
      return links.size > 1 && [...links].map((link) => s.set(cut, links.delete(link)));
    });
  noteScope(environment, budget);
}

/** Starts a partition. It is stored as the unordered set of its two sides, so swapping them gives the same state. */
function split(
  s: State,
  ends: readonly IdSet[],
  isOnOne: (i: Id) => boolean,
  sides: Cell<ImmutableSet<ImmutableSet<Id>>>,
  budget: Budget,
): State | false {
  const sideWith = (isOn: boolean): ImmutableSet<Id> =>
    ImmutableSet(ends.flatMap((set) => [...set.filter((i) => isOnOne(i) === isOn).toSet()]));
  const both = [sideWith(true), sideWith(false)];
  if (both.some((side) => side.isEmpty()) || !s.get(sides).isEmpty()) return false;
  return s.spend(budget).set(sides, ImmutableSet(both));
}

function sidesOf(m: DeclaringMethods, environment: Environment): Cell<ImmutableSet<ImmutableSet<Id>>> {
  if (environment.sides !== null) return environment.sides;
  const sides = m.cell("sides", ImmutableSet<ImmutableSet<Id>>());
  environment.sides = sides;
  m.action("Heal", {}, (s) => !s.get(sides).isEmpty() && s.set(sides, ImmutableSet()));
  return sides;
}

function noteScope(environment: Environment, budget: Budget): void {
  const { context } = environment;
  environment.noteScope(budget, { networks: namesOf(context.networks), ...assumedOfTime(context) });
}
