/** Decides whether a weaker gate fails the run. Labels come from GitHub's file of the event, so no shell ever reads one. */
import { readFileSync } from "node:fs";
import { wrongOption } from "../../check/errors.ts";
import type { Arguments } from "../../command/arguments.ts";
import { attempt } from "../../command/files.ts";

export interface WeakerRule {
  readonly fails: boolean;
  /** The label with which a pull request may weaken the gate; null if no label decides. */
  readonly label: string | null;
}

interface GithubEvent {
  readonly pull_request?: { readonly labels?: readonly { readonly name: string }[] };
}

export function weakerRuleOf({ flags, values }: Arguments, environment: NodeJS.ProcessEnv): WeakerRule {
  const label = values.get("weaker-label")?.[0];
  if (label === undefined) return { fails: flags.has("fail-on-weaker"), label: null };
  if (flags.has("fail-on-weaker"))
    throw wrongOption(
      "--weaker-label has no effect with --fail-on-weaker, which accepts no label; remove one",
    );
  if (label.trim() === "") throw wrongOption("--weaker-label needs the name of a label");
  const file = environment.GITHUB_EVENT_PATH;
  if (!file) throw wrongOption("--weaker-label works only in GitHub Actions; use --fail-on-weaker elsewhere");
  const labels = attempt(`cannot read the labels of the pull request from ${file}`, () => labelsIn(file));
  if (labels === null) return { fails: false, label: null };
  return { fails: !labels.includes(label.toLowerCase()), label };
}

/** Returns the labels in lower case, because GitHub ignores their case; null if the event has no pull request. */
function labelsIn(file: string): string[] | null {
  const { pull_request: request } = JSON.parse(readFileSync(file, "utf8")) as GithubEvent;
  return request === undefined ? null : (request.labels ?? []).map(({ name }) => name.toLowerCase());
}
