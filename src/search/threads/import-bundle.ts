import { specScope } from "../../base/spec-scope.ts";
import { RELOAD } from "../../spec/call-site.ts";

/** How many jobs of this thread have imported each URL. */
const jobCounts = new Map<string, number>();

const urlsInJob = specScope.collection(new Map<string, string>());

/**
 * Imports a bundle once in each job. Node.js would return the module of an earlier job, with the variables that the
 * spec has changed there, so a later job uses another URL.
 */
export function importBundle(url: string): Promise<object> {
  return import(urlsInJob.getOrInsertComputed(url, () => unusedUrl(url)));
}

function unusedUrl(url: string): string {
  const count = jobCounts.get(url) ?? 0;
  jobCounts.set(url, count + 1);
  return count === 0 ? url : `${url}${RELOAD}${count}`;
}
