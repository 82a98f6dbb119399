/**
 * Asks Linux for huge pages. They speed up a large search, because it accesses its tables at random. In the kernel's
 * usual mode, `madvise`, only memory that asks for huge pages gets them.
 */

const HUGE_PAGE_BYTES = 2 ** 21;

/** The start of a buffer keeps small pages. A small search uses no more, and would spend its time on clearing huge ones. */
const SMALL_BYTES = 2 * HUGE_PAGE_BYTES;

/** The number is the same on all processors that Node.js supports. */
const MADV_HUGEPAGE = 14;

const MADVISE = { arguments: ["pointer", "uint64", "int32"], return: "int32" } as const;

/** This is only advice: it changes no content, and a kernel without huge pages ignores it. */
export function requestHugePages(regions: readonly NodeJS.TypedArray[]): void {
  if (process.platform !== "linux" || process.permission?.has("ffi") === false) return;
  const ffi = loadWithoutWarning();
  if (ffi === undefined) return;
  using library = ffi.dlopen(null, { madvise: MADVISE });
  const page = BigInt(HUGE_PAGE_BYTES);
  for (const region of regions) {
    const address = ffi.getRawPointer(region);
    const start = ((address + BigInt(SMALL_BYTES)) / page) * page;
    const end = ((address + BigInt(region.byteLength)) / page) * page;
    if (start < end) library.functions.madvise(start, end - start, MADV_HUGEPAGE);
  }
}

/** Returns undefined in the first releases of Node.js 26, which lack this module or need a flag for it. */
function loadWithoutWarning(): typeof import("node:ffi") | undefined {
  const { emitWarning } = process;
  // Node.js warns that the module is experimental, which is nothing that a user of dscheck can act on.
  process.emitWarning = () => {};
  try {
    return process.getBuiltinModule("node:ffi");
  } finally {
    process.emitWarning = emitWarning;
  }
}
