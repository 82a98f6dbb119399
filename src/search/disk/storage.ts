/** The operations that a worker needs on state files. */
export interface Storage {
  /** Appends to a file, and creates it if needed. Throws a StorageError on failure. */
  readonly append: (file: string, bytes: Uint8Array) => void;
  /** Reads into `into` and returns the number of bytes read. Throws a StorageError on failure. */
  readonly read: (file: string, position: number, into: Uint8Array) => number;
  /** Returns the free space in bytes. */
  readonly free: () => number;
  /** Closes the files that `read` has opened. */
  readonly close: () => void;
}

/** A file operation has failed, for example because the disk is full. */
export class StorageError extends Error {
  override readonly name = "StorageError";
}
