/** The parameters of a variant of a packaged protocol. `defineRaft` and `defineZab` share this file. */
import type { Model, Spec } from "dscheck";

export type Parameters = Spec["parameters"];
export type NoParameters = Record<never, never>;

const qualified = (name: string): string => `packaged.${name}`;

/** A part of a variant, or a function that computes this part from the parameter values. */
export type Dependent<Values, Part> = Part | ((p: Values) => Part);

export function partFor<Values, Part extends object>(part: Dependent<Values, Part>, p: Values): Part {
  const made = typeof part === "function" ? part(p) : part;
  if (typeof made !== "object" || made === null)
    throw new Error(
      `a variant's \`change\` or \`modules\` gives ${made}; return an object or a list, as in change: (p) => ({ ... })`,
    );
  return made;
}

/** Returns the packaged parameters with the variant's defaults. `file` is a spec that has these parameters. */
export function withDefaults<P extends Parameters>(
  variant: string,
  packaged: P,
  defaults: object,
  file: string,
): P {
  const parameters = { ...packaged };
  for (const [name, value] of Object.entries(defaults)) {
    if (!Object.hasOwn(packaged, name))
      throw new Error(
        `${variant}: \`defaults\` sets the unknown parameter ${name}; to list the parameters, run \`dscheck describe\` on ${file}`,
      );
    Object.assign(parameters, { [name]: { ...packaged[name], default: value } });
  }
  return parameters;
}

/** Throws if an own parameter has the name of one in `reserved`, or if none of the variant's `parts` can read it. */
export function checkOwnParameters(
  variant: string,
  own: Parameters,
  reserved: Parameters,
  parts: readonly unknown[],
): void {
  const names = Object.keys(own);
  const taken = names.find((name) => name === "changed" || Object.hasOwn(reserved, name));
  if (taken !== undefined)
    throw new Error(
      `${variant}: \`parameters\` declares ${taken}, which is already a parameter; rename it, or set its value in \`defaults\``,
    );
  if (names.length > 0 && !parts.some((part) => typeof part === "function"))
    throw new Error(
      `${variant}: nothing can read the parameter ${names[0]}; write \`change\` as a function: change: (p) => ({ ... })`,
    );
}

/** Returns all parameters. A packaged one whose name the variant has taken is named `packaged.NAME`. */
export function withOwn<P extends Parameters>(packaged: P, own: Parameters): P {
  const taken = Object.keys(own).filter((name) => Object.hasOwn(packaged, name));
  return {
    ...packaged,
    ...own,
    ...Object.fromEntries(taken.map((name) => [qualified(name), packaged[name]])),
  };
}

/** Makes a pass name these parameters, because the author may have meant to set their defaults. */
export function declareTakenParameters(m: Model, packaged: Parameters, own: Parameters): void {
  for (const name of Object.keys(own).filter((one) => Object.hasOwn(packaged, one)))
    m.assume(`the variant's own parameter "${name}" is not meant to set "${qualified(name)}"`);
}

/** Returns assumptions that read the packaged parameters, whatever the names of the own ones. */
export function aboutPackaged<Values extends object>(
  assumptions: readonly { readonly holds: (p: Values) => boolean; readonly meaning: string }[],
  own: Parameters,
): typeof assumptions {
  if (Object.keys(own).length === 0) return assumptions;
  return assumptions.map(({ holds, meaning }) => ({ holds: (p) => holds(hidingOwn(p, own)), meaning }));
}

/**
 * Returns a copy of `p` in which each packaged parameter has its usual name, and the own ones are not enumerable. A
 * protocol spreads `p` into its options, so an own parameter would otherwise set the option of the same name.
 */
export function hidingOwn<Values extends object>(p: Values, own: Parameters): Values {
  const descriptors: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(p);
  for (const name of Object.keys(own))
    descriptors[name] = descriptors[qualified(name)] ?? { ...descriptors[name], enumerable: false };
  return Object.create(Object.prototype, descriptors);
}
