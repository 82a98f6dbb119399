/** The obstacles to any number of rounds that the declarations of a model show. No function of the spec runs here. */
import type { Model } from "../../../spec/model/model.ts";
import type { RoundsObstacle } from "./remedies.ts";

/**
 * Whether every search for any number of rounds would refuse the model before its first state. A cell or a further network
 * does not decide that, because it is an obstacle only once an action uses it.
 */
export function hasUnfitStructure(model: Model): boolean {
  const { variables, constraints, roundsDefinition: written } = model;
  const networks = written?.renumber
    ? [written.network]
    : variables.filter(({ network }) => network !== null);
  return (
    networks.every(({ role }) => role === "channel") ||
    constraints.length > 0 ||
    missingVariables(model).length > 0
  );
}

function missingVariables({ variables }: Model): RoundsObstacle[] {
  const ofSpec = { subject: "the spec", place: null };
  const found: RoundsObstacle[] = [];
  if (variables.every(({ network }) => network === null))
    found.push({ ...ofSpec, kind: "unconnected", does: "has no m.network" });
  if (variables.every(({ role }) => role !== "perNode"))
    found.push({ ...ofSpec, kind: "variables", does: "has no m.perNode variable" });
  return found;
}

export function declaredObstacles(model: Model): RoundsObstacle[] {
  const { variables, constraints } = model;
  const networks = variables.filter(({ network }) => network !== null);
  return [
    ...missingVariables(model),
    ...networks
      .filter(({ role }) => role === "channel")
      .map(
        ({ name, place, network }): RoundsObstacle => ({
          kind: "fifo",
          subject: name,
          place,
          does: `is a ${network} network`,
        }),
      ),
    ...networks.slice(1).map(
      ({ name, place }): RoundsObstacle => ({
        kind: "networks",
        subject: name,
        place,
        does: "is a further network",
      }),
    ),
    ...constraints.map(
      ({ name, location }): RoundsObstacle => ({
        kind: "constraint",
        subject: name,
        place: location,
        does: "is a constraint",
      }),
    ),
  ];
}
