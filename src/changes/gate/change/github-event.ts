/**
 * Reads the event that has started a run of GitHub Actions. It comes from GitHub's file, so no shell ever reads a label.
 *
 * The rule for a merge queue: the base is the queue's target branch, and no label is needed. The event has no labels,
 * and a pull request enters the queue only after the same check has passed with its labels.
 */
import { readFileSync } from "node:fs";
import { attempt } from "../../../check/command-line/files.ts";

interface GithubEvent {
  readonly pull_request?: { readonly labels?: readonly { readonly name: string }[] };
  readonly merge_group?: { readonly base_ref: string };
}

/** Returns the labels in lower case, because GitHub ignores their case; null if the event has no pull request. */
export function labelsIn(file: string): string[] | null {
  return attempt(`cannot read the labels of the pull request from ${file}`, () => {
    const { pull_request: request } = eventIn(file);
    return request === undefined ? null : (request.labels ?? []).map(({ name }) => name.toLowerCase());
  });
}

/** Returns the target branch of the merge queue; null for another event. */
export function queuedFor({
  GITHUB_EVENT_NAME: name,
  GITHUB_EVENT_PATH: file,
}: NodeJS.ProcessEnv): string | null {
  if (name !== "merge_group" || !file) return null;
  // The event's `base_sha` may already contain earlier entries of the queue, whose checks need not have passed.
  return attempt(
    `cannot read the target branch of the merge queue from ${file}`,
    () => eventIn(file).merge_group?.base_ref.replace(/^refs\/heads\//, "") ?? null,
  );
}

function eventIn(file: string): GithubEvent {
  return JSON.parse(readFileSync(file, "utf8")) as GithubEvent;
}
