// @ts-check
/**
 * Makes the sidebar from the indexes of the manual: a group for each table of pages, and an item for each of its rows. An item shows
 * the title of its page. The pages that only the site has get a group of their own.
 */
import { readText } from "./links.js";
import { REFERENCE_TITLES } from "./reference/titles.js";

/**
 * @param {string} root
 * @returns {{ text: string, items: { text: string, link: string }[] }[]}
 */
export function sidebarOf(root) {
  const items = Object.entries(REFERENCE_TITLES).map(([page, text]) => ({ text, link: `/${page}` }));
  return [
    ...groupsOf(root, "docs"),
    { text: "Options and parameters", items },
    ...groupsOf(root, "docs/internals"),
  ];
}

/**
 * @param {string} root
 * @param {string} folder The folder whose README is an index.
 */
function groupsOf(root, folder) {
  const [, ...sections] = readText(root, `${folder}/README.md`).split(/^## /m);
  const lists = sections.filter((section) => section.includes("| page |"));
  return lists.map((section) => {
    const heading = section.slice(0, section.indexOf("\n"));
    const written = [...section.matchAll(/^\| \[.*?\]\((.*?)\)/gm)].map(([, to]) => `${folder}/${to}`);
    return { text: heading, items: written.map((page) => ({ text: titleOf(root, page), link: `/${page}` })) };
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
