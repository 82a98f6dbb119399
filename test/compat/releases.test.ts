/** The archives of earlier releases never change. Add a hash for a new release, and edit none. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { hashOf, pack } from "../../scripts/frozen/archive.js";
import { archiveOf, FROZEN_VERSIONS, frozen } from "../../scripts/frozen/releases.js";
import { Scratch } from "../cli/binary.ts";

/** The output of `gunzip -c ARCHIVE | sha256sum`. */
const HASHES = {
  "0.1.0-pre.1": "17a2a683f0344f5995543f8cd6024eb822327574523eece747c97b0d9d22f798",
  "0.1.0-pre.2": "f35bfb8e79bc0f76a760cdddd2bbe5d5faead25d906eebb5479d583225dbe8cf",
  "0.1.0": "e99c785f0297f2c4f361deedacd2deb9041734b2d20a19b059014b9bac560281",
  "0.2.0-format-2": "782f350d6606585e5c3b6b51812abc3946d586e0fd6c2ed216034e24884eff73",
  "0.2.0-engine-4": "cf78f06177ffa4a3b00936e3ca8268962c80920b3e9d2e11986a570140b653ea",
  "0.2.0": "3471343b99cdf3617929a26ae25e8a7df86ebdfd7aa87ec48ea59d582c2d2b8a",
  "0.3.0": "b27d5ec3559ea06ee923f842e3b1295f60e6f93b921b2f945a2de0418508e3da",
  "0.4.0": "6a627da51546b26e1c268440acb8187c3f2b9831c013214eb150ded38bf89456",
  "0.5.0": "48594073f6d3eafe541e9379a7a285b2d92da3f0e9e1efeab71440bf1a5d0992",
  "0.6.0": "47e638de4d5063dc0ac14f76f84a54dcfa0aacc426ce9ffd47df29f6b9d1f489",
  "0.7.0": "6c2c7d9975fbf61017263d2da2d2d88cbbda04841fdd6f358717fc840ac47915",
  "0.8.0": "d7e2f297e72e8999585fdbea526297ff969fef8fbda6db46e88e4811ffe41e10",
  "0.9.0": "df3a54efd737dc91a52fb0c2505b8055cc1d395876bec147a1b28983f1a2cdb0",
  "0.10.0": "9fe2fcbc651aa21c30d94b93c2a8ef2d6bda14b402e0070caa248b270fdd18ce",
  "1.0.0": "2b05b85e2c08ad3aefb4f771c8db90984896d338303bff9851884cde2325d4bc",
};

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("every archive has its recorded hash", () => {
  const hashes = FROZEN_VERSIONS.map((version) => [version, hashOf(archiveOf(version))]);
  expect(Object.fromEntries(hashes)).toEqual(HASHES);
});

test.each(Object.entries(HASHES))("packing the files of %s again gives the same archive", (version, hash) => {
  const archive = join(scratch.directory, `${version}.tar.gz`);
  pack(frozen(version), archive);
  expect(hashOf(archive)).toBe(hash);
});
