/** Lets a spec take methods from an object, as in `const { isCut } = m.faults(nodes)`. */

/** Gives an object its own, bound copy of each method of its class and of that class's ancestors. */
export function bindMethods(object: object): void {
  let prototype: object = Object.getPrototypeOf(object);
  for (; prototype !== Object.prototype; prototype = Object.getPrototypeOf(prototype))
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(prototype)))
      if (typeof value === "function" && name !== "constructor" && !Object.hasOwn(object, name))
        Object.defineProperty(object, name, {
          value: value.bind(object),
          writable: true,
          configurable: true,
        });
}

/** Returns the error text for the methods that are not bound, because a search makes millions of their objects. */
export function unboundText(owner: string, example: string): string {
  return `calls a method of ${owner} without its object; write ${example} instead of destructuring the method or passing it on`;
}
