// @ts-check
/** The pages that exist only on the site, because `help` and `describe` print their contents. The sidebar needs no built package. */
export const REFERENCE_TITLES = {
  "reference/commands.md": "Options of the commands",
  "reference/parameters.md": "Parameters of the specs",
  "reference/variants.md": "Parameters of the bug variants",
};
