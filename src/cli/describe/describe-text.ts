/** Formats the declarations of a spec as text. */

import { groups } from "../../base/maps.ts";
import { columns, hang, hangProse, unbroken } from "../../base/text/layout.ts";
import { logLine } from "../../base/text/printable.ts";
import { optionWords } from "../../check/options/option-words.ts";
import type { Paint } from "../../report/text/style.ts";
import type { GuessedNetwork } from "../../spec/front-end/guesses.ts";
import type { Description } from "./describe.ts";
import type { VariantRule } from "./variant-rules.ts";

type Action = Description["actions"][number];
type Property = Description["properties"][number];
type Variable = Description["variables"][number];

export function describeText(described: Description, paint: Paint, width: number): string {
  if (described.rules !== undefined) return rulesText(described.rules, paint, width);
  const lines: string[] = [];
  const section = (title: string, rows: readonly (readonly string[])[]): void => {
    if (rows.length > 0) lines.push("", paint.strong(title), ...columns(rows, "  ", width));
  };
  const { location } = described;
  lines.push(
    ...(described.summary === ""
      ? [logLine(described.spec)]
      : hang(`${described.spec}: `, unbroken(described.summary), width)),
  );
  if (described.source !== "") lines.push(...hangProse("  ", described.source, width));
  if (location !== null) lines.push(logLine(`  ${location.file}:${location.line}`));
  const faults = described.parameters.filter((parameter) => parameter.fault);
  const others = described.parameters.filter((parameter) => !parameter.fault);
  section("Parameters (--set NAME=VALUE)", others.map(parameterRow));
  section("Faults (--faults NAME=N)", [
    ...faults.map(parameterRow),
    ...described.faults.map(({ name, meaning }) => [`${name}=0`, `${meaning} (standard fault)`]),
  ]);
  section(
    "Ids",
    described.ids.map((set) => [
      set.name,
      `${set.members.join(", ")} (${set.interchangeable ? "interchangeable" : "ordered"})`,
    ]),
  );
  section(
    "Bounds",
    described.bounds.map(({ name, kind, limit }) => [limit === null ? name : `${name}=${limit}`, kind]),
  );
  section("Sizes (checks)", described.checks.map(sizeRow));
  section(
    "Faults that the spec does not tolerate",
    described.notTolerated.map((name) => [name]),
  );
  const actionRow = (action: Action): string[] => declarationRow(action, actionFacts(action), location);
  const propertyRow = (one: Property): string[] => declarationRow(one, propertyFacts(one), location);
  const features = new Set(
    [described.variables, described.actions, described.properties].flatMap((all) =>
      all.map(({ feature }) => feature),
    ),
  );
  for (const feature of new Set([null, ...features])) {
    const title = (text: string): string => (feature === null ? text : `${text} of ${feature}`);
    const of = <T extends { readonly feature: string | null }>(all: readonly T[]): readonly T[] =>
      all.filter((one) => one.feature === feature);
    section(title("State"), of(described.variables).map(variableRow));
    section(title("Actions"), of(described.actions).map(actionRow));
    section(title("Properties"), of(described.properties).map(propertyRow));
  }
  section(
    "Final states",
    described.finals.map((name) => [name]),
  );
  if (described.guesses !== undefined)
    section("Guesses, for simulations and traces (--message-fields FROM,TO)", guessRows(described.guesses));
  return `${lines.join("\n")}\n`;
}

function rulesText(rules: readonly VariantRule[], paint: Paint, width: number): string {
  const titleOf = ({ kind, file }: VariantRule): string =>
    `${kind === "rule" ? "Rules" : "Keys of a change"} (specs/${file})`;
  const sections = groups(rules, titleOf).map((members) => [
    paint.strong(titleOf(members[0])),
    ...members.flatMap(({ name, type, meaning }) => [
      ...hang(`  ${name}: `, type, width),
      ...hang("      ", meaning, width),
    ]),
  ]);
  return `${sections.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}

function guessRows({ nodes, networks, faults, budgeted }: NonNullable<Description["guesses"]>): string[][] {
  const messages = networks.map((one) => `${one.name}: a ${one.form}; ${endsText(one)}`);
  return [
    ["nodes", nodes.join(", ") || "none"],
    ...(messages.length === 0 ? ["none"] : messages).map((text) => ["messages", text]),
    ["faults", faults.join(", ") || "none"],
    ["other budgets", budgeted.join(", ") || "none"],
  ];
}

function endsText(network: GuessedNetwork): string {
  const { indexes } = network;
  const [from, to] = (["from", "to"] as const).map((end) => {
    if (network[end] !== null) return `the field ${network[end]}`;
    if (!indexes?.includes(end)) return null;
    return indexes.length === 1 ? "the index" : `the ${indexes[0] === end ? "first" : "second"} index`;
  });
  return indexes === null || to === null
    ? "the direction is unknown, so traces show the variable"
    : `${from} is the sender, and ${to} the receiver`;
}

function sizeRow(
  { name, parameters, faults, ...options }: Description["checks"][number],
  at: number,
): string[] {
  const values = Object.entries({ ...parameters, ...faults }).map(([key, value]) => `${key}=${value}`);
  return [name ?? `checks[${at}]`, [...values, ...optionWords(options)].join(" ") || "the defaults"];
}

function variableRow({ name, role, owners, network, persistent }: Variable): string[] {
  return [
    owners.length === 0 ? name : `${name}[${owners.join("->")}]`,
    [
      ROLES[role],
      network === null ? "" : ` (${network})`,
      persistent.length === 0 ? "" : `; survives a restart: ${persistent.join(", ")}`,
    ].join(""),
  ];
}

function actionFacts({ receives, fault }: Action): string[] {
  return [
    ...(receives === null ? [] : [`receives ${receives.type ?? "any message"} from ${receives.network}`]),
    ...(fault ? ["fault"] : []),
  ];
}

function propertyFacts({ kind, checked }: Property): string[] {
  return [
    kind === "step" ? "step property" : kind,
    ...(checked ? [] : ["not checked with these parameters"]),
  ];
}

/** `home` is the location of the spec. A declaration in the same file is located by its line alone. */
function declarationRow(one: Action | Property, facts: string[], home: Description["location"]): string[] {
  const { name, parameters, meaning, location: at } = one;
  const place = at === null ? [] : [at.file === home?.file ? `line ${at.line}` : `${at.file}:${at.line}`];
  return [
    parameters.length === 0 ? name : `${name}(${parameters.map((parameter) => parameter.name).join(", ")})`,
    [...facts, ...place].join(", ") + (meaning === "" ? "" : `: ${unbroken(meaning)}`),
  ];
}

const ROLES: Readonly<Record<Variable["role"], string>> = {
  cell: "one value",
  perNode: "one value per id",
  budget: "budget",
  history: "history variable, read only by properties",
  mailbox: "mailboxes of a network",
  channel: "channels of a network",
};

function parameterRow(parameter: Description["parameters"][number]): string[] {
  const { name, type, value, meaning } = parameter;
  const range =
    type === "integer"
      ? `${parameter.min} to ${parameter.max}`
      : type === "flag"
        ? "true or false"
        : (parameter.choices ?? []).join(", ");
  const fallback = value === parameter.default ? "" : `; default ${parameter.default}`;
  if (type === "text") return [`${name}=${JSON.stringify(value)}`, meaning];
  if (type === "constant") return [`${name}=${value}`, meaning + fallback];
  return [`${name}=${value}`, `${unbroken(meaning)} (${range}${fallback})`.trimStart()];
}
