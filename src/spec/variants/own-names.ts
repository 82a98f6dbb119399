/**
 * Implements `m.ownNames`. If a variant and the spec that it builds on declare the same name, the spec's declaration and
 * its references to it get a qualified name.
 *
 * The spec may use a name before the variant declares it. So the first declaration of the model only finds the shared
 * names, and ../model/lookahead.ts then declares the model again.
 */
import { Scoped } from "../scoped.ts";

const QUALIFIER = "packaged.";

/** Each kind has its own names. A budget is both a variable and a bound. */
type Kind = "action" | "property" | "variable" | "bound";

export function unqualified(name: string): string {
  return name.startsWith(QUALIFIER) ? name.slice(QUALIFIER.length) : name;
}

export class OwnNames {
  readonly isInVariant = new Scoped(false);
  /** These sets have keys such as `action Timeout`. */
  readonly #ofVariant = new Set<string>();
  readonly #ofSpec = new Set<string>();
  readonly #willBeTaken: (key: string) => boolean;

  /** `willBeTaken` predicts the answers of `isTaken` for the finished model. */
  constructor(willBeTaken: (key: string) => boolean) {
    this.#willBeTaken = willBeTaken;
  }

  /**
   * Returns whether the variant has taken a name from the spec. A variant may supply an action that the spec only refers
   * to. But its property never stands in for one of the spec, because a shortcut may rest on that.
   */
  isTaken(key: string): boolean {
    return this.#ofVariant.has(key) && (this.#ofSpec.has(key) || key.startsWith("property "));
  }

  readonly isOwnAction = (name: string): boolean => this.#ofVariant.has(`action ${name}`);

  readonly isOwnProperty = (name: string): boolean => this.#ofVariant.has(`property ${name}`);

  /** Returns the name in the model to which the running code refers with `name`. */
  resolve(kind: Kind, name: string): string {
    return !this.isInVariant.value && this.#willBeTaken(`${kind} ${name}`) ? QUALIFIER + name : name;
  }

  /** Records a declaration, and returns its name in the model. */
  declare(kinds: readonly Kind[], name: string): string {
    const declared = this.isInVariant.value ? this.#ofVariant : this.#ofSpec;
    for (const kind of kinds) declared.add(`${kind} ${name}`);
    return kinds.some((kind) => this.resolve(kind, name) !== name) ? QUALIFIER + name : name;
  }

  /** Returns whether a name may occur twice, because the model will be declared again with that name qualified. */
  isPending(kind: Kind, name: string): boolean {
    const key = `${kind} ${name}`;
    return this.isTaken(key) && !this.#willBeTaken(key);
  }
}
