/**
 * The names that occur in the texts of TLC's modules, by their first occurrence, and the modules that these texts name. TLC has
 * read them before any string, so a string such as "a" or "val" comes early in its order (values/names.ts). Names of
 * several words, such as SubSeq, are left out.
 */

export const WORDS: ReadonlyMap<string, readonly [extended: string, instantiated: string, names: string]> =
  new Map([
    ["Naturals", ["", "", "Nat a b n"]],
    ["Integers", ["Naturals", "", "Int a 0"]],
    ["Reals", ["Integers", "", "Real a b m Infinity i r"]],
    ["Sequences", ["", "Naturals", "Seq S 1 n Nat Len s t i Append e Head Tail m Test F 0"]],
    ["FiniteSets", ["", "Naturals Sequences", "S seq Seq s n 1 Len Cardinality CS T 0 x"]],
    [
      "TLC",
      [
        "",
        "Naturals Sequences FiniteSets",
        "Print out val PrintT Assert v n Nat i d e x f g Permutations S w s Op Perm p 1 Len j Any a b",
      ],
    ],
    ["Bags", ["TLC", "Naturals", "B n Nat 0 S e 1 B1 B2 d Sum f elt x y Combine i Biggest Range r s BB F"]],
    ["Folds", ["", "", "op base f choose S iter s x"]],
    [
      "Functions",
      [
        "Integers Folds",
        "",
        `Restrict f S x Test narrow wide Range Pointwise g T e Inverse t s a b Injection M Surjection
      Bijection op base fun indices i 0`,
      ],
    ],
    [
      "FiniteSetsExt",
      [
        "Integers FiniteSets Folds Functions",
        "",
        "op base set x s 0 y 1 acc S A B Quantify P Cardinality kSubset k Max Min Choices Sets Ts f T Range",
      ],
    ],
    [
      "SequencesExt",
      [
        "Sequences Naturals FiniteSets FiniteSetsExt Folds Functions Bags TLC",
        "",
        `s i x Range Cardinality S f 1 D j op set n m 0 Contains e Len Reverse Remove t old new seq
      Test I Min from to Max v Cons elt Snoc Append Front Last Prefixes l P prefix longest other
      Suffixes a b base y seqs flatten Zip Interleave u last r suffix z match comp p q R T g`,
      ],
    ],
    ["BagsExt", ["", "Bags Integers Folds", "B x e 1 op base f choose handle pow n Nat 0 S y"]],
  ]);
