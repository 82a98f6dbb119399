/**
 * Returns a function that behaves like `create`, from newly compiled code. The build replaces each call
 * (scripts/build/recompile.js); in unpacked code, the result is `create` itself.
 */
export function recompiled<Create>(create: Create): Create {
  return create;
}
