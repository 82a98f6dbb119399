/** Reads the rules that a variant of Raft or Zab can replace. Their types and comments exist only in the packaged sources. */
import { readFileSync } from "node:fs";
import { inSpecs } from "../../base/os/packaged.ts";
import { parse } from "../../check/load/typescript-syntax.ts";

/** A rule, or a key of a variant's `change`. */
export interface VariantRule {
  readonly name: string;
  readonly kind: "rule" | "key";
  /** The type as the source states it. */
  readonly type: string;
  readonly meaning: string;
  /** The path within specs/. */
  readonly file: string;
}

/** The parts of the syntax tree that this file reads. The parser has no types for the nodes of TypeScript. */
interface Statement {
  readonly type: string;
  readonly declaration?: Statement | null;
  readonly id: { readonly name: string };
  readonly body: { readonly body: readonly Member[] };
}

interface Member {
  readonly start: number;
  readonly key: { readonly name: string };
  readonly typeAnnotation: { readonly typeAnnotation: MemberType };
}

interface MemberType {
  readonly start: number;
  readonly end: number;
  readonly members?: readonly Member[];
}

/** `file` is a path within specs/. */
export function rulesIn(file: string): VariantRule[] {
  const source = readFileSync(inSpecs(file), "utf8");
  const described = (kind: VariantRule["kind"], members: readonly Member[]): VariantRule[] =>
    members.map((member) => ({
      name: member.key.name,
      kind,
      type: inOneLine(source.slice(typeOf(member).start, typeOf(member).end)),
      meaning: commentAtEnd(source.slice(0, member.start)),
      file,
    }));
  const { body: statements } = parse(source) as unknown as { readonly body: readonly Statement[] };
  return statements
    .map((statement) => statement.declaration ?? statement)
    .filter(({ type }) => type === "TSInterfaceDeclaration")
    .flatMap(({ id: { name }, body: { body: members } }) => {
      if (name === "Feature" || name === "Change") return described("key", members);
      if (name.endsWith("Rules")) return described("rule", members);
      // The type of a module may list its rules in place.
      const rules = members.find(({ key }) => key.name === "rules");
      return described("rule", (rules && typeOf(rules).members) ?? []);
    });
}

function typeOf(member: Member): MemberType {
  return member.typeAnnotation.typeAnnotation;
}

function inOneLine(type: string): string {
  return type.replaceAll(/\s+/g, " ").replaceAll(/\breadonly |(?<=\() |,? (?=\))/g, "");
}

function commentAtEnd(text: string): string {
  if (!text.trimEnd().endsWith("*/")) return "";
  const comment = text.slice(text.lastIndexOf("/**") + 3, text.lastIndexOf("*/"));
  return comment.replaceAll(/\s*\n\s*\*? */g, " ").trim();
}
