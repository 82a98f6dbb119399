/** The text of `--minimal-faults`: for each property, the smallest combinations of faults that violate it. */
import { columns, hang, plural } from "../../report/layout.ts";
import { assumedInWords } from "../../report/run-info.ts";
import type { Paint } from "../../report/text/style.ts";
import type { Breaking, Budgets, MinimalFaults } from "./minimal-faults.ts";

interface MinimalFaultsReport extends Omit<MinimalFaults, "breaking" | "declared"> {
  readonly limits: Budgets;
  /** The fault budgets that --faults does not vary, such as the spec's defaults. They apply to every combination. */
  readonly fixed: Budgets;
  /** The command that prints the first trace; null if no property is violated. */
  readonly command: string | null;
  readonly properties: readonly { readonly property: string; readonly breaking: readonly Breaking[] }[];
}

export function minimalFaultsText(report: MinimalFaultsReport, paint: Paint, width: number): string {
  const { limits, fixed, checked, undecided, waiting, goals, properties, command } = report;
  const { partlyDeclared, assumed } = report;
  const broken = properties.filter(({ breaking }) => breaking.length > 0);
  const names = properties.filter(({ breaking }) => breaking.length === 0).map(({ property }) => property);
  const harmless = names.filter((name) => name !== "deadlock");
  const wrapped = (text: string): string[] => hang("", text, width);
  const lines = [
    ...wrapped(
      `Faults up to ${inWords(limits)}: ${plural(checked, "combination")} checked, those with fewer faults first.`,
    ),
    ...(Object.keys(fixed).length === 0
      ? []
      : wrapped(`All of them also have ${inWords(fixed)}; only faults that --faults names are varied.`)),
    "",
  ];
  if (broken.length > 0)
    lines.push(
      paint.bad("Broken by"),
      ...columns(
        broken.flatMap(({ property, breaking }) =>
          breaking.map(({ faults, steps }, at) => [
            at === 0 ? property : "",
            `${inWords({ ...faults, ...fixed })}, after ${plural(steps, "step")}`,
          ]),
        ),
        "  ",
        width,
      ),
      "",
    );
  if (harmless.length > 0)
    lines.push(
      ...wrapped(
        `${undecided === null ? "Not broken by any of these" : "Not seen to break"}: ${harmless.join(", ")}.`,
      ),
      "",
    );
  if (partlyDeclared.length > 0)
    lines.push(
      ...wrapped(
        `Checked only with the faults for which the spec declares them: ${partlyDeclared.join(", ")}.`,
      ),
      "",
    );
  if (waiting !== null)
    lines.push(
      paint.unsure("Warning"),
      ...hang(
        "  ",
        `With ${inWords(waiting)} there are states that another fault alone can leave: deadlocks, unless the protocol waits for that; m.final() says which ends are meant.`,
        width,
      ),
      "",
    );
  else if (names.includes("deadlock"))
    lines.push(`No deadlock ${undecided === null ? "with any of these" : "was seen"}.`, "");
  lines.push(
    ...wrapped(
      undecided === null
        ? "With fewer faults than named, each property holds within the other bounds of the model."
        : `The search with ${inWords(undecided)} left something undecided: what it did not find is not known.`,
    ),
  );
  if (assumed.length > 0) lines.push(...wrapped(assumedInWords(assumed)));
  if (goals.length > 0)
    lines.push(
      "",
      ...wrapped(
        `Whether these are reached was not looked at, which a check without --minimal-faults does: ${goals.join(", ")}.`,
      ),
    );
  if (command !== null) lines.push("", "To print the first trace:", command);
  return `${lines.join("\n")}\n`;
}

function inWords(faults: Budgets): string {
  const some = Object.entries(faults).filter(([, count]) => count > 0);
  return some.length === 0 ? "no fault" : some.map(([name, count]) => `${name}=${count}`).join(" ");
}
