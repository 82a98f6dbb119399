/** Reads Linux control groups, which containers and batch systems use to limit a process. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

export interface ControlGroup {
  readonly version: 1 | 2;
  /** Reads a file of the group; returns null if there is no such file. */
  readonly read: (file: string) => string | null;
}

/** Returns this process's groups for a controller, with all their ancestors (cgroup v1 and v2). `root` is for tests. */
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

// In a container, `path` may name a directory that only the host sees. The group is then the root of the mount.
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
