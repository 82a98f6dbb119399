/** Returns the row of a single test. vitest derives the id from the file and the test's position, so equal names differ. */
export function testRow({ id, name }: { readonly id: string; readonly name: string }): string {
  return `${id} ${JSON.stringify(name)}`;
}
