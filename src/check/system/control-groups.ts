/** Linux's control groups, by which containers and batch systems limit what a process may use. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

export interface ControlGroup {
  readonly version: 1 | 2;
  /** Reads a file of the group; null if it has none of that name. */
  readonly read: (file: string) => string | null;
}

/** Returns this process's group of a controller and all groups around it, of versions 2 and 1. `root` is for tests. */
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

// In a container the path may name a directory that only the host sees; then the mount's root is the group.
function groupsFrom(mount: string, path: string, version: 1 | 2): ControlGroup[] {
  const names = path.split("/").filter((name) => name !== "" && name !== "..");
  return Array.from({ length: names.length + 1 }, (_, depth) => {
    const directory = join(mount, ...names.slice(0, names.length - depth));
    return { version, read: (file) => read(join(directory, file)) };
  });
}

function read(file: string): string | null {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return null;
  }
}
