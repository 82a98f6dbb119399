/** The record from which a part of .ci/full resumes: a file with one line for each row that has passed. */
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { treeStamp } from "./tree.mjs";

export class PassedRows {
  #file;
  #stamp;

  /**
   * @param {string} file
   * @param {string} stamp the tree's stamp when .ci/full started
   */
  constructor(file, stamp) {
    this.#file = file;
    this.#stamp = stamp;
  }

  /** Returns the record that .ci/full names, or null. Hides it from the programs that this process starts. */
  static takeFromEnvironment() {
    const { DSCHECK_PASSED_ROWS: file, DSCHECK_TREE_STAMP: stamp } = process.env;
    delete process.env.DSCHECK_PASSED_ROWS;
    return file && stamp ? new PassedRows(file, stamp) : null;
  }

  read() {
    // After a kill, the text that follows the last line break may be half a row.
    return existsSync(this.#file) ? readFileSync(this.#file, "utf8").split("\n").slice(0, -1) : [];
  }

  /**
   * Does nothing if the tree has changed, because the row may then have passed on other code.
   * @param {string} row a text without line breaks
   */
  add(row) {
    if (treeStamp() === this.#stamp) appendFileSync(this.#file, `${row}\n`);
  }

  /** @param {(row: string) => boolean} isDoubtful */
  forget(isDoubtful) {
    const kept = this.read().filter((row) => !isDoubtful(row));
    writeFileSync(this.#file, kept.map((row) => `${row}\n`).join(""));
  }
}
