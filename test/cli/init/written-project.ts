/** The files that `dscheck init` writes into a new directory. */
export const PACKED = "vendor/dscheck-2.0.0.tgz";
export const WRITTEN = [
  "package.json",
  PACKED,
  "specs/lock-service.ts",
  "dscheck.config.ts",
  "README.md",
  ".agents/skills/dscheck/SKILL.md",
  ".github/workflows/dscheck.yml",
  ".github/workflows/nightly-dscheck.yml",
  "tsconfig.json",
  ".gitignore",
];
