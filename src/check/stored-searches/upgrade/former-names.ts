/**
 * A stored search names a packaged file by the place at which dscheck was installed: always up to 0.8.0, and up to 1.0.0 if the
 * spec itself was packaged and behind a link. This file translates such names into those of checkpoints/source-names.ts.
 * It changes no hash of a file, so an edited file is still noticed.
 */

import { realpathSync } from "node:fs";
import { inSpecs, nameInPackage } from "../../../base/os/packaged.ts";
import type { SearchedSpec } from "../checkpoints/same-spec.ts";
import { nameOf, settingsOf } from "../checkpoints/source-names.ts";
import type { PresentSpec } from "./evidence.ts";

export function withPresentNames(about: SearchedSpec, now: PresentSpec): SearchedSpec {
  const { version, path, settings, code } = now.about;
  if (about.version === version) return about;
  const present = new Set(now.about.files.map(([name]) => name));
  const lost = about.files.map(([name]) => name).filter((name) => !present.has(name));
  const former = formerPackage(lost, now.inputs);
  // In a clone, the settings of a packaged spec are dscheck's own, which an upgrade may change.
  const isOfPackage = nameInPackage(realpathSync(path)) !== null;
  if (former === undefined) return isOfPackage ? { ...about, settings } : about;
  const renamed = (name: string): string => {
    const file = inSpecs(`../${name.slice(former.length)}`);
    return lost.includes(name) && name.startsWith(former) && nameInPackage(file) ? nameOf(file, path) : name;
  };
  // The settings of any spec included those of the clone. With an equal bundle, they had no effect.
  const hasSameSettings =
    isOfPackage || about.code === code || about.settings === settingsOf(path, now, `${former}specs/`);
  return {
    ...about,
    files: about.files.map(([name, hash]) => [renamed(name), hash]),
    settings: hasSameSettings ? settings : about.settings,
  };
}

/** Returns the beginning that the names of packaged files had, such as `../dscheck/`. */
function formerPackage(lost: readonly string[], inputs: readonly string[]): string | undefined {
  const endings = inputs.flatMap((file) => nameInPackage(file) ?? []);
  return lost
    .flatMap((name) =>
      endings.flatMap((ending) => (name.endsWith(ending) ? name.slice(0, -ending.length) : [])),
    )
    .at(0);
}
