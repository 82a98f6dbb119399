/** Guesses the meaning of actions and fields from their names. */

const FAULT =
  / (restart|reboot|crash|kill|fail|drop|lose|loss|duplicate|dup|partition|disconnect|step down|stepdown)(s|es|ed)? /;
/** With one of these words, an action ends a fault or reacts to a message. */
const NO_FAULT = / (recover|heal|end|stale|handle|receive|process) /;
const FAULT_COUNT = / (lost|dropped|faults?|failures?|budgets?) /;
const REQUEST = / (client|propose|timeout|time out|timer) /;

const SENDER = /^(m|msg)?_?(source|src|from|sender|origin)(_?(id|node|server))?$/i;
const RECEIVER = /^(m|msg)?_?(dest|dst|destination|to|receiver|recipient|target)(_?(id|node|server))?$/i;

const TYPE = /^(m|msg)?_?(type|kind|tag)$/i;

/** Turns `NodeCrash` or `node_crash` into ` node crash `. */
function wordsOf(name: string): string {
  const words = name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? [];
  return ` ${words.join(" ").toLowerCase()} `;
}

export function namesFault(action: string): boolean {
  return FAULT.test(wordsOf(action)) && !NO_FAULT.test(wordsOf(action));
}

/** Whether a variable or a field seems to count or to record faults. */
export function namesFaultCounter(name: string): boolean {
  return FAULT.test(wordsOf(name)) || FAULT_COUNT.test(wordsOf(name));
}

/** Whether an action seems to be a timeout or a client's request, which a model limits by a budget. */
export function namesRequest(action: string): boolean {
  return REQUEST.test(wordsOf(action)) && !/ (handle|process) /.test(wordsOf(action));
}

export function namesType(field: string): boolean {
  return TYPE.test(field);
}

export function namesSender(field: string): boolean {
  return SENDER.test(field);
}

export function namesReceiver(field: string): boolean {
  return RECEIVER.test(field);
}
