/** The directory in which dscheck keeps the files that belong to a user, and not to a project. */
import { homedir } from "node:os";
import { join } from "node:path";

export function userCacheDirectory({ XDG_CACHE_HOME, LOCALAPPDATA }: NodeJS.ProcessEnv): string {
  return join(XDG_CACHE_HOME || LOCALAPPDATA || join(homedir(), ".cache"), "dscheck");
}
