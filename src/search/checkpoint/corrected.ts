/** The corrections of engine 15 that only a loaded model reveals. check/stored-searches/upgrade/engine-15.ts has those that its code shows. */
import type { Model } from "../../spec/model/model.ts";

export function correctedIn(model: Model): string[] {
  return [
    ...(model.hasExtraParameters ? ["optional parameters"] : []),
    ...(model.properties.some(({ sees }) => sees !== undefined) ? ["the option sees"] : []),
    ...(noticesOnlyConnect(model) ? ["closing the idle connections of a library"] : []),
  ];
}

function noticesOnlyConnect({ driverHooks, actions }: Model): boolean {
  const inputs = driverHooks?.inputs ?? [];
  const closes = actions.some(({ name }) => name === "Disconnect");
  return closes && inputs.includes("connect") && !inputs.includes("disconnect");
}
