export interface CheckpointOptions {
  readonly directory: string;
  /** The minimum time between two checkpoints. */
  readonly everySeconds: number;
  readonly resume: boolean;
  /** State files up to this number (default 0) belong to an older search. They stay until a new checkpoint exists. */
  readonly filesBefore?: number;
  /** Set if the user has not asked for checkpoints. The search then runs even if it cannot write them. */
  readonly isOptional?: true;
  /** Whether states that do not fit in memory go to the directory. */
  readonly isDisk: boolean;
  /** With `isDisk`: the maximum number of states in memory, even if more would fit. */
  readonly statesInMemory?: number;
}
