/** The console of threads that run a spec: what it prints goes to standard error, with ids by their names. */
import { Console } from "node:console";
import { printImmutable, printing } from "../../spec/values/printing.ts";

let isMuted = false;

/** Functions of a spec are asked a second time, and what they print then was printed before. */
export function mute(on: boolean): void {
  isMuted = on;
}

export function specConsole(): Console {
  printImmutable();
  return new Proxy(new Console(process.stderr), {
    get(target, name) {
      const member: unknown = Reflect.get(target, name, target);
      if (typeof member !== "function") return member;
      return (...given: readonly unknown[]) =>
        isMuted ? undefined : printing(() => Reflect.apply(member, target, given));
    },
  });
}
