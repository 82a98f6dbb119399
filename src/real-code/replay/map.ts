/** The types of a map for `dscheck drive`. It turns the steps of a trace into inputs and deliveries of a real library. */

type Fields = { readonly [field: string]: unknown };

/** A step of the trace, as in `--report script`. `Message` is the type of the spec's messages, with ids as names. */
export interface ScriptStep<Message = Fields> {
  readonly step: number;
  readonly action: string;
  readonly text: string;
  readonly node: string | null;
  readonly arguments: Fields;
  readonly faultKind?: string;
  readonly received: readonly { readonly message: Message }[];
  /** The step whose assertion fails has neither `sent` nor `changed`. */
  readonly sent?: readonly { readonly message: Message }[];
  /** The changes of the spec's variables, by paths such as `server[n1].role`. */
  readonly changed?: Fields;
}

/** A message that the library has sent. Its sender and receiver have the names that they have in the trace. */
export type RealMessage = Fields & { readonly type: string; readonly from: string; readonly to: string };

/** One command that a real node has handled. */
export interface RealStep<View = Fields, Output = Fields> {
  readonly node: string;
  /** The name of the input, or null for a delivery. */
  readonly input: string | null;
  readonly before: View;
  readonly after: View;
  readonly outputs: readonly Output[];
}

/** The running nodes of a real library, as a map of `dscheck drive` sees them. */
export interface Cluster<View = Fields, Output = Fields> {
  readonly nodes: readonly string[];
  /** The messages that were sent, and neither delivered nor dropped, oldest first. */
  readonly inFlight: readonly RealMessage[];
  /** All real steps so far. */
  readonly steps: readonly RealStep<View, Output>[];
  /** Loses a message: it leaves `inFlight`, and no node hears of it. */
  drop(message: RealMessage): void;
  view(node: string): View;
  /** Gives a node an input, and returns its outputs. */
  input(node: string, name: string, argument?: unknown): readonly Output[];
  /** Delivers a message that the library has sent. Delivering it again duplicates it. */
  deliver(message: RealMessage): void;
  /** Ends the replay, because the library cannot take the current step. */
  cannotFollow(reason: string): never;
}

/** Says how the steps of a trace become inputs of a real library. */
export interface DriveMap<View = Fields, Output = Fields, Message = Fields> {
  /** The name of the id set of the library's nodes. It is required if the spec has other parties too. */
  readonly nodes?: string;
  /** Brings fresh nodes to the trace's first state. It is required if the spec does not start from one fresh state. */
  readonly start?: (cluster: Cluster<View, Output>) => void;
  /** For each action: an input of the step's node, a function, or null if the library takes the step by itself. */
  readonly actions: {
    readonly [action: string]:
      | string
      | null
      | ((cluster: Cluster<View, Output>, step: ScriptStep<Message>) => void);
  };
  /**
   * For each property: a function that describes a failure of the real library, or returns null. The function for the
   * trace's property is called after each real step, and once more with `isEnd` after the trace.
   */
  readonly properties?: {
    readonly [property: string]: (cluster: Cluster<View, Output>, isEnd: boolean) => string | null;
  };
  /**
   * For each property, or action whose assertion fails: the text of a crash that reproduces the failure. The pattern is matched
   * with each line of a `crashed` answer, or of the standard error of a driver that has ended.
   */
  readonly aborts?: { readonly [property: string]: RegExp };
  /** How long dscheck waits for one answer of the driver; 30 unless given. */
  readonly answerSeconds?: number;
}

/** Defines a map for `dscheck drive`, to be used as the file's default export. */
export function defineDriveMap<View = Fields, Output = Fields, Message = Fields>(
  map: DriveMap<View, Output, Message>,
): DriveMap<View, Output, Message> {
  return map;
}
