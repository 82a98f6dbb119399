/**
 * docs/schemas matches the types of the reports. `npm run test:schemas -- -u` writes the files anew.
 *
 * The generator has its own package, because it needs the compiler API of a TypeScript before 7.
 */
import { createRequire } from "node:module";
import { expect, test } from "vitest";
import { SCHEMAS, schemaFile } from "../schemas.ts";

interface Schema {
  readonly properties?: Readonly<Record<string, { readonly description?: string }>>;
  readonly definitions: object;
}

/** Declared here, so that `npm run types` does not need the package. */
interface GeneratorPackage {
  createGenerator(config: object): { createSchema(type: string): Schema };
}

const { createGenerator }: GeneratorPackage = createRequire(import.meta.url)("ts-json-schema-generator");

const sources = Object.values(SCHEMAS).map(({ source }) => source);
const generator = createGenerator({
  path: `{${sources.join(",")}}`,
  tsconfig: "tsconfig.build.json",
  skipTypeCheck: true,
  topRef: false,
  // Later releases may add fields.
  additionalProperties: true,
});

test.each(Object.entries(SCHEMAS))("docs/schemas/%s.json is current", async (name, { type }) => {
  const { definitions, ...root } = generator.createSchema(type);
  // The name of a generic type would contain positions in its source file, and so change with every edit.
  const generic = Object.keys(definitions).filter((one) => one.includes("<"));
  expect(generic, "declare an interface that extends the generic type").toEqual([]);
  const text = JSON.stringify({ title: type, ...root, definitions }, null, 2);
  // The generator writes `{}` for a field that it cannot resolve, such as an inherited field in a mapped type.
  expect(text.match(/"\w+": \{\}/g)).toBeNull();
  await expect(`${text}\n`).toMatchFileSnapshot(schemaFile(name));
});

test("every field of a check's report has a doc comment", () => {
  const fields = Object.entries(generator.createSchema(SCHEMAS.check.type).properties!);
  expect(fields.filter(([, { description }]) => !description).map(([name]) => name)).toEqual([]);
});
