/** Reads Linux control groups, which containers and batch systems use to limit a process. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { orElse } from "../errors.ts";

export interface ControlGroup {
  readonly version: 1 | 2;
  /** Reads a file of the group; returns null if there is no such file. */
  readonly read: (file: string) => string | null;
}

/** Returns this process's cgroups for a controller such as "memory", and their ancestors. `root` is for tests. */
export function controlGroups(controller: string, root = "/"): ControlGroup[] {
  const membership = read(join(root, "proc/self/cgroup")) ?? "";
  return membership.split("\n").flatMap((line) => {
    const [, controllers, path] = /^\d+:([^:]*):(.*)$/.exec(line) ?? [];
    if (controllers === undefined || path === undefined) return [];
    if (controllers === "") return groupsFrom(join(root, "sys/fs/cgroup"), path, 2);
    if (!controllers.split(",").includes(controller)) return [];
    return groupsFrom(join(root, "sys/fs/cgroup", controller), path, 1);
  });
}

// Returns the group at `path` and its ancestors, including the root of the mount. In a container, `path` may exist only
// on the host. The root of the mount is then the container's own group.
function groupsFrom(mount: string, path: string, version: 1 | 2): ControlGroup[] {
  const names = path.split("/").filter((name) => name !== "" && name !== "..");
  return Array.from({ length: names.length + 1 }, (_, depth) => {
    const directory = join(mount, ...names.slice(0, names.length - depth));
    return { version, read: (file) => read(join(directory, file)) };
  });
}

function read(file: string): string | null {
  return orElse(() => readFileSync(file, "utf8"), null);
}
