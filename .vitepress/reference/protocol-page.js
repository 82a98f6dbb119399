// @ts-check
/** Writes the page for the variants of Raft or of Zab. */
import { code, prose, table } from "./markdown.js";

/** @typedef {import("./declarations.js").Entry} Entry */
/** @typedef {import("./protocols.js").Group} Group */
/** @typedef {import("./protocols.js").Section} Section */

/**
 * @param {import("./protocols.js").Protocol} protocol
 * @returns {string[]}
 */
export function protocolBlocks({ introduction, sections }) {
  return [...introduction, ...sections.flatMap(sectionBlocks)].filter((block) => block !== "");
}

/**
 * @param {Section} section
 * @returns {string[]}
 */
function sectionBlocks({ heading, module, groups }) {
  const about =
    module === undefined
      ? []
      : [
          typescript(`import type { ${module.type} } from "dscheck/${module.file}";`),
          ...paragraphs(module.comment),
          ...paragraphs(module.header),
        ];
  return [
    `## ${heading}`,
    ...about,
    ...groups.flatMap((group) => [`### ${group.heading}`, group.note ?? "", ...groupBlocks(group)]),
  ];
}

/**
 * @param {Group} group
 * @returns {string[]}
 */
function groupBlocks({ layout, entries, isImported }) {
  if (layout === "table") return [table(["name", "type", "meaning"], entries.flatMap(rowsOf))];
  return entries.flatMap(({ name, file, declaration, comment }) => [
    `#### ${code(name)}`,
    typescript((isImported ? `import { ${name} } from "dscheck/${file}";\n` : "") + declaration),
    ...paragraphs(comment),
  ]);
}

/**
 * @param {Entry} entry
 * @returns {string[][]}
 */
function rowsOf({ name, type, comment, members }) {
  return [
    [code(name), code(type), prose(comment)],
    ...members.map((member) => [
      `&emsp;${code(`.${member.name}`)}`,
      code(member.type),
      prose(member.comment),
    ]),
  ];
}

/**
 * Keeps the paragraphs and the lists of a doc comment.
 * @param {string} comment
 * @returns {string[]}
 */
function paragraphs(comment) {
  return comment.split(/\n\s*\n/).map((paragraph) =>
    paragraph
      .split(/\n\s*(?=- )/)
      .map(prose)
      .join("\n"),
  );
}

/** @type {(text: string) => string} */
const typescript = (text) => `\`\`\`ts\n${text}\n\`\`\``;
