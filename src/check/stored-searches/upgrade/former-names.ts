/**
 * A stored search of 0.8.0 or earlier names a packaged file by the place at which dscheck was installed. This file translates such
 * names into those of checkpoints/source-names.ts. It changes no hash of a file, so an edited file is still noticed.
 */

import { isPackaged } from "../../../base/os/packaged.ts";
import type { SearchedSpec } from "../checkpoints/same-spec.ts";
import { PACKAGED, settingsOf } from "../checkpoints/source-names.ts";
import type { PresentSpec } from "./evidence.ts";

export function withPresentNames(about: SearchedSpec, now: PresentSpec): SearchedSpec {
  const { version, path, settings, code } = now.about;
  if (about.version === version) return about;
  // Such a spec names its files by relative paths. In a clone, its settings are dscheck's own, which an upgrade may change.
  if (isPackaged(path)) return { ...about, settings };
  const present = new Set(now.about.files.map(([name]) => name));
  const lost = about.files.map(([name]) => name).filter((name) => !present.has(name));
  const former = formerBeginning(lost, [...present]);
  if (former === undefined) return about;
  const renamed = (name: string): string =>
    lost.includes(name) && name.startsWith(former) ? PACKAGED + name.slice(former.length) : name;
  // The settings of a clone included dscheck's own, which an upgrade may change. With an equal bundle, they had no effect.
  const hasSameSettings = about.code === code || about.settings === settingsOf(path, now, former);
  return {
    ...about,
    files: about.files.map(([name, hash]) => [renamed(name), hash]),
    settings: hasSameSettings ? settings : about.settings,
  };
}

/** Returns the beginning that the names of packaged files had, such as `../dscheck/specs/`. */
function formerBeginning(lost: readonly string[], present: readonly string[]): string | undefined {
  const endings = present.flatMap((name) => (name.startsWith(PACKAGED) ? name.slice(PACKAGED.length) : []));
  return lost
    .flatMap((name) =>
      endings.flatMap((ending) => (name.endsWith(`specs/${ending}`) ? name.slice(0, -ending.length) : [])),
    )
    .at(0);
}
