/** The tree of the TLA+ project's tree-sitter grammar as an outline (ours.ts). Proofs are left out, as in our tree. */
import { createRequire } from "node:module";
import { SPELLINGS } from "../../../src/tla/syntax/symbols.ts";
import { Language, type Node, Parser } from "../../tools/tree-sitter.ts";
import type { Outline } from "./ours.ts";

await Parser.init();
const parser = new Parser().setLanguage(
  await Language.load(
    createRequire(import.meta.url).resolve("@tlaplus/tree-sitter-tlaplus/tree-sitter-tlaplus.wasm"),
  ),
);

/** Returns null for a text with an error. */
export function theirOutline(text: string): Outline | null {
  const tree = parser.parse(text)!;
  try {
    const module = tree.rootNode.children.find(({ type }) => type === "module");
    return module === undefined || tree.rootNode.hasError ? null : of(module);
  } finally {
    tree.delete();
  }
}

const LEFT_OUT =
  /comment$|_line$|^bullet_|^(def_eq|set_in|gets|all_map_to|maps_to|[lr]angle_bracket(_sub)?|case_box|case_arrow|label_as|use_or_hide|placeholder)$/;

/** The nodes whose outline is a word and then their children. */
const HEADS: Readonly<Record<string, string>> = {
  conj_list: "and",
  disj_list: "or",
  parentheses: "()",
  finite_set_literal: "set",
  tuple_literal: "tuple",
  set_of_functions: "functions",
  if_then_else: "if",
  step_expr_or_stutter: "[A]_v",
  step_expr_no_stutter: "<<A>>_v",
  let_in: "let",
  lambda: "lambda",
  local_definition: "local",
  instance: "instance",
  constant_declaration: "constants",
  variable_declaration: "variables",
  recursive_declaration: "recursive",
};

const CHAINS: Readonly<Record<string, string>> = { "/\\": "and", "\\/": "or", "\\X": "product" };
const NUMBER_SETS: Readonly<Record<string, string>> = {
  nat_number_set: "Nat",
  int_number_set: "Int",
  real_number_set: "Real",
};

const inner = (node: Node): Node[] => node.namedChildren.filter(({ type }) => !LEFT_OUT.test(type));
const field = ({ text }: Node): Outline => JSON.stringify(text);
const key = (keys: Node[]): Outline => (keys.length === 1 ? of(keys[0]!) : ["tuple", ...keys.map(of)]);

function bounds(nodes: Node[]): Outline[] {
  return nodes.flatMap((node) => {
    if (node.type !== "quantifier_bound") return [[of(node), ""]];
    const all = inner(node).map(of);
    return all.slice(0, -1).map((name) => [name, all.at(-1)!]);
  });
}

/** Returns the operands of `a op b op c`. */
function chained(node: Node, symbol: Outline): Outline[] {
  const [left, operator, right] = inner(node);
  return node.type === "bound_infix_op" && of(operator!) === symbol
    ? [...chained(left!, symbol), of(right!)]
    : [of(node)];
}

function of(node: Node): Outline {
  const { type } = node;
  const all = inner(node);
  const [first, second] = all as [Node, Node];
  const last = all.at(-1)!;
  const named = (name: string): Outline[] =>
    node
      .childrenForFieldName(name)
      .filter((one) => one.isNamed && !LEFT_OUT.test(one.type))
      .map(of);
  if (type in HEADS) return [HEADS[type]!, ...all.map(of)];
  switch (type) {
    case "module":
      return ["module", of(first), ...(second?.type === "extends" ? [] : [[]]), ...all.slice(1).map(of)];
    case "operator_definition":
    case "module_definition":
      return ["==", ...named("name"), named("parameter"), of(last)];
    case "function_definition":
      return ["==", of(first), [], ["function", bounds(all.slice(1, -1)), of(last)]];
    case "assumption":
    case "theorem":
      return ["statement", named("name")[0] ?? "", named("statement")[0] ?? of(last)];
    case "conj_item":
    case "disj_item":
    case "subexpr_component":
    case "operator_declaration":
      return of(first);
    case "extends":
    case "substitution":
    case "tuple_of_identifiers":
    case "bound_op":
    case "bound_nonfix_op":
    case "bound_prefix_op":
      return all.map(of);
    case "bound_postfix_op":
      return [of(second), of(first)];
    case "bound_infix_op": {
      const symbol = String(of(second));
      return symbol in CHAINS ? [CHAINS[symbol]!, ...chained(node, symbol)] : [symbol, of(first), of(last)];
    }
    case "prefixed_op":
    case "subexpression":
      return ["!", ...inner(first).map(of), of(last)];
    case "subexpr_tree_nav":
      return first?.type === "operator_args" ? ["", ...inner(first).map(of)] : node.text;
    case "bounded_quantification":
    case "unbounded_quantification":
      return [of(first), bounds(all.slice(1, -1)), of(last)];
    case "choose":
      return ["CHOOSE", [[of(first), all.length === 3 ? of(second) : ""]], of(last)];
    case "set_filter":
      return ["filter", bounds([first]), of(last)];
    case "set_map":
      return ["map", bounds(all.slice(1)), of(first)];
    case "function_literal":
      return ["function", bounds(all.slice(0, -1)), of(last)];
    case "function_evaluation":
      return ["apply", of(first), key(all.slice(1))];
    case "record_value":
      return ["apply", of(first), field(last)];
    case "record_literal":
    case "set_of_records":
      return [
        type === "record_literal" ? "record" : "records",
        ...all.map((one, at) => (at % 2 === 0 ? field(one) : of(one))),
      ];
    case "except":
      return all
        .slice(1)
        .map(inner)
        .reduce<Outline>(
          (base, [path, value]) => ["except", base, inner(path!).map(of), of(value!)],
          of(first),
        );
    case "except_update_fn_appl":
      return key(all);
    case "except_update_record_field":
      return field(first);
    case "case":
      return ["case", ...all.flatMap(inner).map(of)];
    case "fairness":
      return [node.text.slice(0, 2), of(second), of(first)];
    case "label":
      return [of(first), of(last)];
    case "real_number":
    case "assume_prove":
      return "unsupported";
    case "nat_number":
    case "binary_number":
    case "octal_number":
    case "hex_number":
      return String(Number(node.text.replace(/^\\h/i, "0x").replace("\\", "0")));
    case "negative":
      return "-.";
    default:
      return NUMBER_SETS[type] ?? SPELLINGS.get(node.text) ?? node.text;
  }
}
