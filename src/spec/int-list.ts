/** A growable list of integers. It takes four bytes per item, outside the JavaScript heap. */
export class IntList {
  /** Replaced when the list grows. */
  items = new Int32Array(256);
  length = 0;

  /** Appends an item and returns its index. */
  push(item: number): number {
    if (this.length === this.items.length) {
      const larger = new Int32Array(2 * this.length);
      larger.set(this.items);
      this.items = larger;
    }
    this.items[this.length] = item;
    return this.length++;
  }

  toArray(): Int32Array {
    return this.items.subarray(0, this.length);
  }
}
