/**
 * Some bugs need a single voter, an even number of voters, or a learner. So a check may start from several clusters: from one
 * voter to as many as there are nodes and spares, and with one learner or none. A trace names its `shape` in the initial state.
 * This needs a driver with `"members":true`, and a budget for a change of the members. A learner needs the input `addLearner`.
 */
import type { Cell, Implementation, Model, StateView } from "dscheck";
import { oneTo, type Plan } from "./plan.ts";
import type { Node, RaftView } from "./view.ts";

export interface Shapes {
  /** The name of the shape with which the behaviour has started. */
  readonly chosen: Cell<string>;
  /** By name: the plan with the first members of that shape. The given shape comes first. */
  readonly plans: ReadonlyMap<string, Plan>;
}

/** Returns null if the driver cannot start with other members, or need not show them. */
export function declareShapes(m: Model, given: Plan): Shapes | null {
  if (!given.hello.members || !given.needsVoters) return null;
  const learnerCounts = (voters: number): number[] =>
    given.limit("addLearner") > 0 && voters > 1 && voters < given.size ? [0, 1] : [0];
  const others = oneTo(given.size).flatMap((voters) =>
    learnerCounts(voters).map((learners) => ({
      ...given,
      voters: oneTo(voters),
      learners: oneTo(voters + learners).slice(voters),
    })),
  );
  const plans = new Map([given, ...others].map((plan) => [nameOf(plan), plan]));
  return { chosen: m.cell("shape", nameOf(given)), plans };
}

/** Starts the behaviours from the given shape, and from each other shape that the driver accepts. */
export function declareStarts(
  m: Model,
  { chosen, plans }: Shapes,
  nodes: Iterable<Node>,
  cluster: Implementation<Node, RaftView>,
): void {
  const [given, ...others] = plans;
  const accepted = [given!];
  for (const [name, plan] of others) {
    const reason = cluster.refusal({ voters: plan.voters, learners: plan.learners });
    if (reason === null) accepted.push([name, plan]);
    else
      m.note(
        `shape-${name.replaceAll(" ", "-")}`,
        `the check omits the start with ${name}, because the driver refuses that reset (${reason}); if the library needs other members, allow this note or use --set shapes=0`,
      );
  }
  m.initial((s) =>
    accepted.map(([name, { voters, learners }]) =>
      [...nodes].reduce((next, i) => cluster.reset(next, i, { voters, learners }), s.set(chosen, name)),
    ),
  );
}

function nameOf({ voters, learners }: Plan): string {
  const counted = (nodes: readonly number[], noun: string): string =>
    `${nodes.length} ${noun}${nodes.length === 1 ? "" : "s"}`;
  return counted(voters, "voter") + (learners.length === 0 ? "" : ` and ${counted(learners, "learner")}`);
}

/** Returns the plan with the first members of this behaviour. */
export function planIn(s: StateView, { plan, shapes }: { plan: Plan; shapes?: Shapes | null }): Plan {
  return shapes ? shapes.plans.get(s.get(shapes.chosen))! : plan;
}
