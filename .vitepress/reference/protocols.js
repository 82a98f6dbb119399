// @ts-check
/** Collects what a variant of Raft or Zab can use. A new rule, field, message or module appears without a change here. */
import { SymbolFlags } from "typescript/sync";
import { withCompiler } from "./compiler.js";
import { Declarations, fileOf } from "./declarations.js";
import { specModules } from "./package.js";

/** @typedef {import("./declarations.js").Entry} Entry */
/** @typedef {import("./declarations.js").CompilerSymbol} CompilerSymbol */

/**
 * @typedef {object} Group
 * @property {string} heading
 * @property {"table" | "headings"} layout With `headings`, each entry has a heading, and its declaration is a block of code.
 * @property {Entry[]} entries
 * @property {string} [note] Markdown that precedes the entries.
 * @property {boolean} [isImported] Whether a variant imports the entries.
 */

/**
 * @typedef {object} Section
 * @property {string} heading
 * @property {Group[]} groups
 * @property {{ file: string, header: string, type: string, comment: string }} [module]
 */

/** @typedef {{ introduction: string[], sections: Section[] }} Protocol */

/** These files of Raft's modules only assemble the others, or declare seeded bugs and properties. */
const NOT_MODULES = ["index", "bugs", "hiding", "storage", "catch-up"].map(
  (name) => `specs/raft/modules/${name}.ts`,
);

/** The keys of the type that describes a module; see specs/raft/feature.ts. */
const MODULE_KEYS = ["rules", "fields", "messages", "marks"];

/** The introductions explain these types: a server, its rules and the parameters, each with a variant's additions. */
const GENERIC_TYPES = [
  "Values",
  "Me",
  "Part",
  "ServerWith",
  "RulesWith",
  "ServerRecord",
  "AnyServer",
  "AnyFeature",
  "Replaceable",
];

const SECOND_FORMS =
  "A rule without `me` has a second form, whose name ends in `WithServer`. It gets the deciding server first, and then the " +
  "rule's arguments. If a variant defines that form, the protocol calls it instead of the rule. The key `rules` gets and " +
  "returns both forms.";

const OTHER_TYPES =
  "The file `server.ts` of the protocol exports the types of servers, messages and their fields. " +
  "`Values` has the values of the packaged parameters, and `P` is the type of your own parameters. " +
  "`List`, `Map` and `Set` are those of Immutable.js. The [reference of the language](../language/REFERENCE.md) explains " +
  "the types of dscheck, such as `State`, `Unordered` and `Value`.";

/** @returns {{ raft: Protocol, zab: Protocol }} */
export function readProtocols() {
  const files = specModules().filter((file) => /^specs\/(?:raft|zab)\/(?:modules\/)?[^/]+$/.test(file));
  return withCompiler(files, (project) => ({
    raft: raftOf(new Declarations(project), files),
    zab: zabOf(new Declarations(project)),
  }));
}

/**
 * @param {Declarations} read
 * @param {string[]} files
 * @returns {Protocol}
 */
function raftOf(read, files) {
  const { members, messages, helpers } = readersIn(read, "specs/raft");
  const sections = [
    {
      heading: "A variant",
      groups: [
        listed("Keys of defineRaft", members("define.ts", "VariantWith")),
        listed("Keys of a change or feature", members("feature.ts", "Feature"), "A `change` has no `name`."),
        listed("The cluster", members("cluster-interface.ts", "Cluster"), "`declare` gets this object."),
      ],
    },
    {
      heading: "The core",
      groups: [
        listed(
          "Rules",
          members("protocol.ts", "Rules"),
          "The quotations are from figure 2 of the Raft paper. The [table of rules](../../specs/raft/README.md#rules) has the defaults.",
        ),
        tabled(
          "Server fields",
          members("server.ts", "ServerFields"),
          "Their type is `ServerFields`. `me.id` is the server's own id.",
        ),
        tabled(
          "Messages",
          messages("server.ts", "Message"),
          "Every message has its name in `type`, the ids `from` and `to`, and the sender's `term`.",
        ),
        imported([
          ...helpers("server.ts"),
          ...helpers("protocol.ts", ["withEntry"]),
          ...helpers("sending.ts", ["heartbeat"]),
          ...helpers("compacted.ts", ["isCompacted"]),
          ...helpers("feature.ts", ["feature", "allReductions", "restingOn"]),
          ...helpers("starts.ts"),
        ]),
      ],
    },
    ...files
      .filter((file) => file.startsWith("specs/raft/modules/") && !NOT_MODULES.includes(file))
      .flatMap((file) => moduleSection(read, file)),
  ];
  return {
    introduction: [
      "This page lists what a [variant of Raft](../protocols/RAFT.md) can use. " +
        'Import `defineRaft` from `"dscheck/specs/raft/define.ts"`.',
      "To use the rules or fields of a module, switch the module on in `defaults`, and give its type as the argument `A` of " +
        "`defineRaft<A>`. For several modules, intersect their types. For your own additions, intersect a type with the keys " +
        "`fields`, `marks`, `messages` or `rules`. A [module](../../specs/raft/README.md#modules) that has no section here adds none of these.",
      "The argument `me` is the server that decides or acts, `s` is the state of the model, and `m` is the model. A server is an " +
        "immutable record of the type `Me` or `ServerRecord`: read `me.log`, and make a changed copy with `me.set` or `me.merge`. " +
        "`Sent` and `Received` stand for any message, and `All` and `AllRules` for the rules of the core and the modules. " +
        "Log indexes count from 1.",
      SECOND_FORMS,
      OTHER_TYPES,
    ],
    sections: withTypes(read, withSecondForms(read, "specs/raft/feature.ts", sections)),
  };
}

/**
 * Returns no section for a module that has only actions and properties.
 * @param {Declarations} read
 * @param {string} file
 * @returns {Section[]}
 */
function moduleSection(read, file) {
  const exports = read.exportsOf(file);
  const type = exports.find((one) => !isValue(one) && read.hasMember(one, MODULE_KEYS));
  if (type === undefined) return [];
  /** @type {(key: string) => CompilerSymbol[]} */
  const added = (key) =>
    read
      .membersOf(type)
      .filter(({ name }) => name === key)
      .flatMap((part) => read.membersOf(part))
      // The type of a module includes those of the modules that it needs.
      .filter((member) => fileOf(member) === file);
  const entries = (/** @type {string} */ key) => added(key).map((member) => read.entry(member));
  const helpers = exports.filter((one) => isValue(one) && !read.buildsFeature(one));
  return [
    {
      heading: `Module ${type.name}`,
      module: { file, header: read.headerOf(file), type: type.name, comment: read.commentOf(type) },
      groups: [
        listed("Rules", entries("rules")),
        tabled("Server fields", entries("fields")),
        tabled(
          "Messages",
          added("messages").flatMap((message) => read.messages(message)),
        ),
        tabled("Fields added to messages", entries("marks")),
        imported(helpers.map((helper) => read.entry(helper))),
      ],
    },
  ];
}

/**
 * @param {Declarations} read
 * @returns {Protocol}
 */
function zabOf(read) {
  const { members, messages, helpers } = readersIn(read, "specs/zab");
  const sections = [
    {
      heading: "A variant",
      groups: [
        listed("Keys of defineZab", members("define.ts", "Variant")),
        listed("Keys of a change", members("change.ts", "Change")),
        listed("The ensemble", members("change.ts", "EnsembleWith"), "`declare` gets this object."),
      ],
    },
    {
      heading: "The protocol",
      groups: [
        listed(
          "Rules",
          members("protocol.ts", "Rules"),
          "The [table of rules](../../specs/zab/README.md#rules) has the defaults.",
        ),
        tabled("Server fields", members("server.ts", "ServerFields"), "Their type is `ServerFields`."),
        tabled(
          "Messages",
          messages("server.ts", "Message"),
          "Every message has its name in `type`, and the ids `from` and `to`.",
        ),
        imported([...helpers("server.ts"), ...helpers("protocol.ts", ["accepts"])]),
      ],
    },
  ];
  return {
    introduction: [
      "This page lists what a [variant of Zab](../protocols/ZAB.md) can use. " +
        'Import `defineZab` from `"dscheck/specs/zab/define.ts"`. Its type argument `F` describes your own server fields.',
      "The argument `me` is the server that decides or acts, `s` is the state of the model, and `m` is the model. A server is an " +
        "immutable record of the type `ServerRecord`, or `ServerWith<F>` with your fields: read `me.history`, " +
        "and make a changed copy with `me.set` or `me.merge`.",
      SECOND_FORMS,
      OTHER_TYPES,
    ],
    sections: withTypes(read, withSecondForms(read, "specs/zab/protocol.ts", sections)),
  };
}

/**
 * @param {Declarations} read
 * @param {string} folder
 */
function readersIn(read, folder) {
  const exported = (/** @type {string} */ file, /** @type {string} */ name) =>
    read.exported(`${folder}/${file}`, name);
  return {
    /** @type {(file: string, type: string) => Entry[]} */
    members: (file, type) => read.membersOf(exported(file, type)).map((member) => read.entry(member)),
    /** @type {(file: string, union: string) => Entry[]} */
    messages: (file, union) => read.messages(exported(file, union)),
    /**
     * Without `names`, every value that the file exports is a helper.
     * @type {(file: string, names?: string[]) => Entry[]}
     */
    helpers: (file, names) =>
      (names?.map((name) => exported(file, name)) ?? read.exportsOf(`${folder}/${file}`).filter(isValue)).map(
        (helper) => read.entry(helper),
      ),
  };
}

/**
 * Adds its second form to the declaration of each rule that the list SERVERLESS of `file` names.
 * @param {Declarations} read
 * @param {string} file
 * @param {Section[]} sections
 * @returns {Section[]}
 */
function withSecondForms(read, file, sections) {
  const serverless = read.stringsOf(read.exported(file, "SERVERLESS"));
  /** @type {(rule: Entry) => Entry} */
  const withSecondForm = (rule) => {
    const form = `${rule.name}WithServer: (${["me", ...rule.parameters].join(", ")}) => ...`;
    return serverless.includes(rule.name) ? { ...rule, declaration: `${rule.declaration}\n${form}` } : rule;
  };
  return sections.map((section) => ({
    ...section,
    groups: section.groups.map((group) =>
      group.heading === "Rules" ? { ...group, entries: group.entries.map(withSecondForm) } : group,
    ),
  }));
}

/**
 * Adds the types that the sections mention: to the module that declares them, or else to the section of the core.
 * @param {Declarations} read
 * @param {Section[]} sections
 * @returns {Section[]}
 */
function withTypes(read, sections) {
  const types = read.mentionedTypes(GENERIC_TYPES);
  const core = sections.findLast(({ module }) => module === undefined);
  const homeOf = (/** @type {Entry} */ { file }) =>
    sections.find(({ module }) => module?.file === file) ?? core;
  return sections.map((section) => {
    const own = tabled(
      "Types",
      types.filter((type) => homeOf(type) === section),
    );
    return { ...section, groups: [...section.groups, own].filter(({ entries }) => entries.length > 0) };
  });
}

/** @type {(symbol: CompilerSymbol) => boolean} */
const isValue = ({ flags }) => (flags & SymbolFlags.Value) !== 0;

/** @type {(heading: string, entries: Entry[], note?: string) => Group} */
const listed = (heading, entries, note = "") => ({
  heading,
  layout: "headings",
  entries: entries.toSorted((a, b) => a.name.localeCompare(b.name, "en")),
  note,
});

/** @type {(heading: string, entries: Entry[], note?: string) => Group} */
const tabled = (heading, entries, note = "") => ({ heading, layout: "table", entries, note });

/** @type {(entries: Entry[]) => Group} */
const imported = (entries) => ({ ...listed("Helpers", entries), isImported: true });
