/** The methods of a Model with which a packaged spec keeps its variants, and their stored data, working across releases. */
import { SpecError } from "../errors.ts";
import { Declarations, expectDeclaring } from "../model/declarations.ts";
import { compareReleases, isRelease } from "./former-models.ts";

export class VariantMethods extends Declarations {
  /**
   * Makes the declarations of a variant. If the rest of the spec has a property, action, variable or bound with one of
   * their names, that one is named `packaged.NAME` instead. Each side's references keep their meaning.
   */
  ownNames<T>(declare: () => T): T {
    expectDeclaring(this, "m.ownNames()");
    if (typeof declare !== "function")
      throw new SpecError("m.ownNames() takes a function, as in m.ownNames(() => variant.declare(m))");
    return this.naming.isInVariant.during(true, declare);
  }

  /**
   * Returns whether to declare the model that the spec had up to this release of dscheck. That is the case for stored data
   * of such a release, and with `--set model-of=RELEASE`. Both models give verdicts, so both must be sound.
   */
  isModelOf(release: string): boolean {
    expectDeclaring(this, "a former model");
    if (!isRelease(release))
      throw new SpecError('m.isModelOf() takes a release, such as m.isModelOf("0.6.0")');
    this.formerModels.add(release);
    return this.modelOf !== null && compareReleases(this.modelOf, release) <= 0;
  }
}
