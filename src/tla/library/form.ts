/** Built-in operators that expand to a term, like macros. Their arguments may be actions, or may stay unevaluated. */
import type { Place } from "../errors.ts";
import type { Term } from "../terms/term.ts";
import type { LibraryModule } from "./native.ts";

export interface Form {
  readonly arities: readonly number[];
  readonly termOf: (args: readonly Term[], place: Place) => Term;
}

export interface ModuleWithForms extends LibraryModule {
  readonly forms?: Readonly<Record<string, Form>>;
}
