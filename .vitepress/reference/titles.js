// @ts-check
/** The generated pages, by their paths in the site. The sidebar reads this without a built package. */
export const REFERENCE_TITLES = {
  "reference/commands.md": "Options of the commands",
  "reference/configuration.md": "Fields of the configuration",
  "reference/action.md": "Inputs of the action",
  "reference/parameters.md": "Parameters of the specs",
  "reference/variants.md": "Parameters of the bug variants",
  "reference/raft.md": "Rules and fields of Raft",
  "reference/zab.md": "Rules and fields of Zab",
  "reference/exports.md": "Public exports",
};
