/** Decides whether a weaker gate fails the run. */

import { wrongOption } from "../../../base/errors.ts";
import type { CommandArguments } from "../../../check/command-line/arguments.ts";
import { labelsIn } from "./github-event.ts";

export interface WeakerRule {
  readonly fails: boolean;
  /** The label with which a pull request may weaken the gate; null if no label decides. */
  readonly label: string | null;
}

export function weakerRuleOf(
  { flags, values }: CommandArguments,
  environment: NodeJS.ProcessEnv,
): WeakerRule {
  const label = values.get("weaker-label")?.[0];
  if (label === undefined) return { fails: flags.has("fail-on-weaker"), label: null };
  if (flags.has("fail-on-weaker"))
    throw wrongOption(
      "--weaker-label has no effect with --fail-on-weaker, which accepts no label; remove one",
    );
  if (label.trim() === "") throw wrongOption("--weaker-label needs the name of a label");
  const file = environment.GITHUB_EVENT_PATH;
  if (!file) throw wrongOption("--weaker-label works only in GitHub Actions; use --fail-on-weaker elsewhere");
  const labels = labelsIn(file);
  if (labels === null) return { fails: false, label: null };
  return { fails: !labels.includes(label.toLowerCase()), label };
}
