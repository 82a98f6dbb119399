/**
 * The methods that an interface has gained after a release. dscheck's own objects have them, so a caller needs no test
 * for `undefined`. But a user's wrapper or mock from before may omit them.
 */
// The keys of Partial make each method optional. TypeScript adds no `undefined` to a mapped member that may be `void`.
// test/compat/programs/types has both kinds of program.
export type Added<Methods> = {
  // biome-ignore lint/suspicious/noConfusingVoidType: `undefined` would not have that effect
  [Name in keyof Partial<Methods>]: Methods[Name] | (Methods[Name] & void);
};
