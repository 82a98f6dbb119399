/**
 * The signatures that docs/language/REFERENCE.md shows: taken from the declarations that the compiler writes for the package,
 * without what only the compiler needs. tsc puts each member of a class or interface at the same indentation, and ends it
 * with a semicolon at the end of a line.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../cli/binary.ts";

/** How examples call what has the methods. */
const OWNERS = {
  m: ["Model", "PropertyMethods"],
  s: ["State"],
  nodes: ["Unordered"],
  ranks: ["OrderedIdSet"],
} as const satisfies Readonly<Record<string, readonly string[]>>;
export type Owner = keyof typeof OWNERS;

/** Type parameters are shown where whoever writes a spec may want to say them. */
const TYPED = ["m.cell", "m.perNode", "m.perPair", "m.history", "m.network"];

/** What a reader needs, for what the compiler needs. In this order. */
const SHORTER: readonly (readonly [RegExp, string])[] = [
  [/\breadonly /g, ""],
  [/\bOrderedIds</g, "OrderedIdSet<"],
  [/\bNoInfer<((?:[^<>]|<[^<>]*>)*)>/g, "$1"],
  [/NonNullable<M\["from"\]>|M\["to"\]|End<M>/g, "Id"],
  [/\(Id \| Id\)|Id \| Id/g, "Id"],
  [/\bMessageOf<M, Type>/g, "M"],
  [/\bImmutable(Map|Set)\b/g, "$1"],
  [/\branges: R(.*)bound: OneOfEachCell<R>/g, "ranges: { ..., x: Cell }$1{ ..., x }"],
  [/\branges: R\b/g, "ranges: { i: Range, ... }"],
  [/\bcomputed: C\b/g, "computed: { j: (s: State, { i, ... }) => Range, ... }"],
  [/\bbound: OneOfEach<R> & OneOfEachComputed<C>/g, "{ i, j, ... }"],
  [/\bbound: OneOfEach<R>(?: & Seen)?/g, "{ i, ... }"],
  [/\bseen: Seen\b/g, "{ ... }"],
  [/\bFairActions\b/g, "string | Network | (string | Network)[]"],
  [/\bAnyNetwork\b/g, "Network"],
  [/\bReadonly<Partial<Record<StandardFaultName, FaultAmount>>>/g, "{ restart?: FaultAmount, ... }"],
  [/\bstate: /g, "s: "],
  [/; \}/g, " }"],
];

const FILES = [
  ...["model", "property-methods", "options", "clock"].map((name) => `spec/model/${name}`),
  ...["unordered", "ids", "value", "any-of"].map((name) => `spec/values/${name}`),
  "spec/linearizable/objects",
  "spec/state/state",
  "spec/state/state-view",
  "spec/state/restart",
];
const MORE_FILES = ["spec/parameters", "spec/errors", "spec/define-spec", "check", "replay"];
const commented = [
  ...FILES,
  ...MORE_FILES,
  "spec/model/implementation",
  "engine/identity/same",
  "changes/gate/config",
]
  .map(declarationsIn)
  .join("\n")
  .replaceAll(
    /^ *\/\*\* (?:@deprecated|Only for the engine\.) .*\*\/\n(?: {4}\S.*\{\n(?: {5}.*\n)* {4}\}.*;| {4}[^;]*;)\n/gm,
    "",
  );
const declarations = commented.replaceAll(/\/\*\*[\s\S]*?\*\//g, "");

function declarationsIn(module: string): string {
  return readFileSync(join(ROOT, "dist", `${module}.d.ts`), "utf8");
}

/** The members of a class or interface, each overload by itself, on one line. */
function membersOf(name: string): string[] {
  const body = new RegExp(
    `^export (?:declare class|interface) ${name}\\b[^\\n]*\\{\\n([\\s\\S]*?)^\\}`,
    "m",
  ).exec(declarations)?.[1];
  if (body === undefined) throw new Error(`no declaration of ${name} in dist; build it`);
  return [...body.matchAll(/^ {4}(\S[\s\S]*?);$(?=\n(?: {4}\S|\s*$)|$(?![\s\S]))/gm)]
    .map(([, member]) => member!.replaceAll(/\s+/g, " "))
    .filter((member) => !/^(#private|static |\[)/.test(member));
}

const nameOf = (member: string): string => /^(?:get |readonly )*(\w+)/.exec(member)![1]!;

/** Names of the methods and fields that a spec can use. */
export function memberNames(owner: Owner): string[] {
  return [...new Set(OWNERS[owner].flatMap(membersOf).map(nameOf))];
}

/** Names of the options that have no doc comment. */
export function uncommentedOptions(): string[] {
  return [...commented.matchAll(/(?:interface|type) \w+Options\b[^\n]*\{\n([\s\S]*?)^\}/gm)]
    .flatMap(([, body]) => [...body!.matchAll(/(?<!\*\/\n)^ {4}readonly (\w+)/gm)])
    .map(([, name]) => name!);
}

/** Names of everything that the package exports. */
export function exportedNames(): string[] {
  return ["index", "spec/index"].flatMap((file) =>
    [...declarationsIn(file).matchAll(/^export (?:type )?\{([^}]*)\} from /gm)].flatMap(([, names]) =>
      names!
        .split(",")
        .map((name) => name.replace(/^\s*type /, "").trim())
        .filter((name) => name !== ""),
    ),
  );
}

/** The signatures of `m.cell`, `s.get`, `nodes.count` or `value`, one for each overload. */
export function signaturesOf(called: string): string[] {
  const [owner, name] = called.includes(".") ? called.split(".") : [null, called];
  const found =
    owner === null
      ? [
          ...declarations.matchAll(
            new RegExp(`^export declare function (${name}\\b[\\s\\S]*?);$(?=\\n(?:[^\\s}]|$))`, "gm"),
          ),
        ].map(([, text]) => text!.replaceAll(/\s+/g, " "))
      : OWNERS[owner as Owner].flatMap(membersOf).filter((member) => nameOf(member) === name);
  if (found.length === 0) throw new Error(`the package has no ${called}`);
  // Overloads that only give an error, narrow a type, or unite the others say nothing new.
  const overloads = found
    .filter((text) => !/\): never$| is S\b|\(\.\.\.given: \[/.test(text))
    .map((text) => `${owner === null ? "" : `${owner}.`}${shortened(text, TYPED.includes(called))}`);
  // The reference says once that ranges may be omitted.
  const withRanges = overloads.filter((text) => text.includes(" ranges: "));
  return withRanges.length > 0 ? withRanges : overloads;
}

function shortened(text: string, typed: boolean): string {
  const [, name, parameters = "", rest] = /^(?:get |readonly )*(\w+)(<.*?>(?=\())?(.*)$/.exec(
    text.replace(/^(get \w+)\(\)/, "$1"),
  )!;
  const said = typed ? parameters.replaceAll(/\b(?:const )?(\w+)(?: extends \w+)?/g, "$1") : "";
  let short = rest!;
  for (const [long, with_] of SHORTER) short = short.replaceAll(long, with_);
  short = short.replaceAll(/\b(\w+Options)\b(?:<(?:[^<>]|<[^<>]*>)*>)?/g, (_, options: string) =>
    optionsOf(options),
  );
  return `${name}${said}${withMergedOptions(short)}`;
}

/** Turns `{ a?, b? } & { b?, c? }` into `{ a?, b?, c? }`. */
function withMergedOptions(text: string): string {
  return text.replaceAll(/\{ ([\w?, ]+) \} & \{ ([\w?, ]+) \}/g, (_, first: string, second: string) => {
    const names = new Set([...first.split(", "), ...second.split(", ")]);
    return `{ ${[...names].join(", ")} }`;
  });
}

/** `{ kind, from?, loss? }`. */
function optionsOf(name: string): string {
  return `{ ${allFieldsOf(name).join(", ")} }`;
}

function allFieldsOf(name: string): string[] {
  const inherited = new RegExp(`(?:interface|type) ${name}(?:<[^{]*>)? (?:extends|=) (\\w+)`).exec(
    declarations,
  )?.[1];
  return [...fieldsOf(name), ...(inherited === undefined ? [] : allFieldsOf(inherited))];
}

function fieldsOf(name: string): string[] {
  const body = new RegExp(`(?:interface|type) ${name}\\b[^\\n]*\\{\\n([\\s\\S]*?)^\\}`, "m").exec(
    declarations,
  )?.[1];
  if (body === undefined) throw new Error(`no declaration of ${name} in dist; build it`);
  return [...body.matchAll(/^ {4}readonly (\w+\??):/gm)].map(([, field]) => field!);
}

/** As comments of at most `width` columns, broken between parameters. */
export function asComments(signature: string, width = 110): string {
  if (signature.length + 3 <= width) return `// ${signature}`;
  const lines = [""];
  for (const piece of piecesOf(signature)) {
    if (lines.at(-1)!.length + piece.trimEnd().length + 3 > width) lines.push(`    ${piece}`);
    else lines.push(lines.pop()! + piece);
  }
  return lines.map((line) => `// ${line.trimEnd()}`).join("\n");
}

/** Cut behind the commas that stand between the parameters of the signature itself. */
function piecesOf(signature: string): string[] {
  const pieces = [""];
  let depth = 0;
  for (const character of signature.replaceAll("=>", "\u21d2")) {
    pieces.push(pieces.pop()! + character);
    if ("(<{[".includes(character)) depth++;
    if (")>}]".includes(character)) depth--;
    if (character === " " && depth === 1 && pieces.at(-1)!.endsWith(", ")) pieces.push("");
  }
  return pieces.map((piece) => piece.replaceAll("\u21d2", "=>"));
}
