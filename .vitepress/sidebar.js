// @ts-check
/**
 * Makes the sidebar from the indexes of the manual: a group for each heading, and an item for each row of its table. An item shows
 * the title of its page. The generated pages have no rows, because they have no files to link to.
 */
import { readText } from "./links.js";
import { REFERENCE_TITLES } from "./reference/titles.js";

const GENERATED = "Generated reference";

/**
 * @param {string} root
 * @returns {{ text: string, items: { text: string, link: string }[] }[]}
 */
export function sidebarOf(root) {
  return ["docs", "docs/internals"].flatMap((folder) => groupsOf(root, folder));
}

/**
 * @param {string} root
 * @param {string} folder The folder whose README is an index.
 */
function groupsOf(root, folder) {
  const [, ...sections] = readText(root, `${folder}/README.md`).split(/^## /m);
  return sections.map((section) => {
    const heading = section.slice(0, section.indexOf("\n"));
    const written = [...section.matchAll(/^\| \[.*?\]\((.*?)\)/gm)].map(([, to]) => `${folder}/${to}`);
    const pages =
      heading === GENERATED
        ? Object.entries(REFERENCE_TITLES)
        : written.map((page) => [page, titleOf(root, page)]);
    return { text: heading, items: pages.map(([page, text]) => ({ text, link: `/${page}` })) };
  });
}

/**
 * @param {string} root
 * @param {string} page
 * @returns {string}
 */
function titleOf(root, page) {
  const title = /^# (.+)/.exec(readText(root, page));
  if (title === null) throw new Error(`${page} has no title; start it with a line such as "# Faults"`);
  return title[1];
}
