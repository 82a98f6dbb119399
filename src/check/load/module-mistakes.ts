/**
 * Finds mistakes that the text of a spec shows for certain. Types are not checked when a spec is loaded, and the
 * compiler lets most of these pass as well. Each makes a comparison constant, so that a property holds.
 *
 * It reads the module that esbuild printed: without comments, with one statement a line. Packages that are bundled with
 * the spec are left alone. Code that it does not understand is no mistake.
 */
import { changesIn, endOfBrackets } from "../../engine/unused-states.ts";
import { ASKED } from "../../spec/thrown-away.ts";

export interface Mistake {
  readonly message: string;
  /** The position in the text. */
  readonly at: number;
}

/** Whether a position in the text is from a file of the spec, and not from a package. */
export type IsOwn = (at: number) => boolean;

/** Returns the first mistake in a module, or null. */
export function mistakeIn(text: string): Mistake | null {
  const isOwn = ownParts(text);
  const code = withoutTexts(text);
  const found = [
    ...testsWithoutAnswer(code),
    ...countTakenForMessage(code),
    ...comparedNew(code, makersIn(text)),
  ].filter(({ at }) => isOwn(at));
  return found.sort((a, b) => a.at - b.at)[0] ?? null;
}

/**
 * Returns the text with a question behind each statement that changes something and ignores the result: whether that
 * may be ignored (see collections.ts). No line and no column before the end of such a statement moves.
 */
export function withResultsAsked(text: string): string {
  const isOwn = ownParts(text);
  const pieces: string[] = [];
  let at = 0;
  for (const { from, to, end } of changesIn(withoutTexts(text))) {
    const changed = text.slice(from, to);
    // These would mean something else if they were put on one line.
    if (!isOwn(end) || /`[\s\S]*\n|\/\//.test(changed)) continue;
    pieces.push(text.slice(at, end), ASKED, changed.replaceAll(/\n */g, " "), ")");
    at = end;
  }
  return [...pieces, text.slice(at)].join("");
}

const REGULAR_EXPRESSION = String.raw`(?<=[(,=>:[!&|?{};] ?|return )\/(?![*/])(?:[^/\\\n[]|\\.|\[(?:[^\]\\\n]|\\.)*\])+\/`;
const TEXT = new RegExp(
  String.raw`^ *\/\/.*|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\`(?:[^\`\\]|\\[^])*\`|${REGULAR_EXPRESSION}`,
  "gm",
);

/**
 * Returns a module with the content of its strings and regular expressions blanked, as they may quote a mistake. All
 * positions stay the same.
 */
function withoutTexts(module: string): string {
  return module.replaceAll(TEXT, (text) =>
    /^ *\/\//.test(text) ? text : text[0] + text.slice(1, -1).replaceAll(/[^\n]/g, "_") + text.at(-1),
  );
}

/** Whether a module has a method of its own with this name, of which nothing is known. */
function definesMethod(text: string, name: string): boolean {
  const made = String.raw`(?:async )?(?:function\b|\(.*\) =>|[\w$]+ =>)`;
  const has = (pattern: string): boolean => new RegExp(pattern, "m").test(text);
  return (
    has(String.raw`(?:^ *|[{,] )(?:static |async |\*)*${name}\(.*\) \{`) ||
    has(`^ *(?:static )?${name} = ${made}`) ||
    has(String.raw`(?<![\w$.])${name}: ${made}`) ||
    // A function that is put into an object by its name.
    (has(String.raw`(?:\bfunction\*? ${name}\(|\b(?:const|let|var) ${name} = ${made})`) &&
      has(`(?:^ *|[{,] )${name}(?:,| }|$)`))
  );
}

/** Returns which parts of the text are from files of the spec. esbuild writes the name of each file above its code. */
export function ownParts(text: string): IsOwn {
  const files = [...text.matchAll(/^ *\/\/ (\S.*\.[cm]?[jt]sx?)$/gm)].map(({ index, 1: file }) => ({
    index,
    isOwn: !/(^|[\\/])node_modules[\\/]/.test(file!),
  }));
  return (at) => files.findLast(({ index }) => index <= at)?.isOwn ?? true;
}

// --- tests without an answer -------------------------------------------------------------------------

const ASKING = "every|some|filter|filterNot|count|find|findIndex|findLast|findLastIndex|takeWhile|skipWhile";
const PARAMETERS = String.raw`(?:\([^()]*\)|[\w$]+) => |function ?[\w$]*\([^()]*\) `;

/** Finds functions given to `every` and the like that return nothing, or a promise, which counts as true. */
function* testsWithoutAnswer(text: string): Generator<Mistake> {
  for (const match of text.matchAll(
    new RegExp(String.raw`\.(${ASKING})\((async )?(?:${PARAMETERS})(\{?)`, "g"),
  )) {
    const [all, method, isAsync, brace] = match;
    const at = match.index + 1;
    if ((isAsync === undefined && brace === "") || definesMethod(text, method!)) continue;
    if (isAsync !== undefined) {
      yield { at, message: `gives ${method}() a function that returns a promise; it must not be async` };
      continue;
    }
    const begin = match.index + all.length - 1;
    const body = text.slice(begin, endOfBrackets(text, begin));
    // A regular expression may have a bracket that closes nothing, so a text with a slash is left alone.
    if (!/\breturn\b|\bthrow\b|\//.test(body))
      yield { at, message: `gives ${method}() a function that returns nothing; did you forget return?` };
  }
}

/** Finds `s.mailbox(net, i).some((message) => message.type === "Ask")`: a Map gives the value first, here the count. */
function* countTakenForMessage(text: string): Generator<Mistake> {
  for (const { index, 0: name } of text.matchAll(/\.(?:mailbox|sent)(?=\()/g)) {
    const end = endOfBrackets(text, index + name.length);
    const test = /^\.(\w+)\((?:\(([\w$]+)\)|([\w$]+)|\((\{[^{}()]*\})\)) => /.exec(
      text.slice(end, end + 200),
    );
    if (end === -1 || test === null || !MAP_TESTS.test(test[1]!)) continue;
    const parameter = test[2] ?? test[3];
    const body = text.slice(end + test[0].length, endOfBrackets(text, end + 1 + test[1]!.length));
    const isRead =
      parameter === undefined ||
      new RegExp(String.raw`(?<![\w$.])${parameter.replaceAll("$", "\\$")}\.(?!to[A-Z]|valueOf)`).test(body);
    if (isRead && !definesMethod(text, name.slice(1)))
      yield {
        at: end + 1,
        message: `gives ${test[1]}() of a mailbox a function that takes the count for the message; the message comes second: (count, message) => ...`,
      };
  }
}

const MAP_TESTS = /^(?:every|some|count|filter|filterNot|find|findKey|forEach|map|reject|partition)$/;

// --- comparisons with something new ------------------------------------------------------------------

/**
 * Finds `log === List([1])`, which is never true, and `all.toArray().includes(value({ term: 1 }))`. An empty List is
 * the same object each time, so a comparison with it is no mistake.
 */
function* comparedNew(text: string, makers: readonly string[]): Generator<Mistake> {
  if (makers.length === 0) return;
  const names = makers.map((name) => name.replaceAll("$", "\\$")).join("|");
  for (const match of text.matchAll(new RegExp(String.raw`(?<![\w$.])(${names})\((?=\{ |\[[^\]])`, "g"))) {
    const at = match.index;
    const end = endOfBrackets(text, at + match[0].length - 1);
    if (end === -1) continue;
    const [before, after] = [text.slice(Math.max(0, at - 40), at), text.slice(end, end + 5)];
    const isLast = /^(?:[),;\]}]| [&|?:]|\n)/.test(after);
    const isFirst = /(?:^|[(,;{[!]|&&|\|\||[?:]|=>|return|[^=!]=)\s*$/.test(before);
    if ((isLast && /[^=!][=!]==? $/.test(before)) || (isFirst && /^ [=!]==? /.test(after)))
      yield {
        at,
        message: `compares with a new ${match[1]} by identity, which is never the same; use is() or equals()`,
      };
    else if (/(?:toArray\(\)|\])\.(?:includes|indexOf|lastIndexOf)\($/.test(before))
      yield {
        at,
        message: `looks for a new ${match[1]} in an array, which compares by identity and finds none; ask a List, or use some() with is()`,
      };
  }
}

/** Returns the names by which a module makes collections, value objects and records. */
function makersIn(text: string): string[] {
  const imported = new Map<string, string>();
  for (const [, list] of text.matchAll(/^import \{([^}]*)\} from "file:/gm))
    for (const item of list!.split(",")) {
      const [original, local = original] = item.trim().split(" as ");
      if (original !== undefined && original !== "") imported.set(original, local!);
    }
  const made = ["List", "Map", "Set", "OrderedMap", "OrderedSet", "Stack", "value", "changed"].flatMap(
    (name) => imported.get(name) ?? [],
  );
  const record = imported.get("Record");
  if (record === undefined) return made;
  const records = text.matchAll(
    new RegExp(String.raw`^ *(?:const|let|var) ([\w$]+) = ${record.replaceAll("$", "\\$")}\(`, "gm"),
  );
  return [...made, ...[...records].map(([, name]) => name!)];
}
