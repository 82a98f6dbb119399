/** A library and its driver in one: node 1 counts writes on its disk, and copies the count to the memory of node 2. */
import type { DriverFunction } from "dscheck";

export const backup =
  (resends: boolean): DriverFunction =>
  ({ node, send }) => {
    let count = 0;
    const copy = () => send({ to: 2, type: "Copy", count });
    return {
      inputs: {
        write: () => {
          count += 1;
          copy();
        },
        restart: () => {
          if (node === 2) count = 0;
        },
        disconnect: () => {},
        connect: () => {
          if (node === 1 && resends) copy();
        },
      },
      deliver: (message: { count: number }) => {
        count = message.count;
      },
      view: () => ({ count }),
      digest: () => String(count),
    };
  };
