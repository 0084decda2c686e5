// Node 20 lacks these two. Without the first, PDF.js does not load. Without the second, it loads no font.
if (!("Iterator" in globalThis)) {
  const prototype: unknown = Object.getPrototypeOf(Object.getPrototypeOf([].keys()));
  Object.assign(globalThis, { Iterator: { prototype } });
}
if (!("transferToFixedLength" in ArrayBuffer.prototype))
  Object.defineProperty(ArrayBuffer.prototype, "transferToFixedLength", {
    value(this: ArrayBuffer, length: number): ArrayBuffer {
      return this.slice(0, length);
    },
  });

/** PDF.js changes global objects, so only the process that reads a file may import this. */
export const { AnnotationMode, getDocument, OPS } = await import("unpdf/pdfjs");
