/**
 * Adds the array methods of ES2023 that Chromium 109 (the last version for Windows 7) does not have. `lib` in tsconfig.json
 * allows nothing else that is newer than ES2022.
 */
const METHODS = {
  toSorted<T>(this: readonly T[], compare?: (a: T, b: T) => number): T[] {
    return [...this].sort(compare);
  },
  toReversed<T>(this: readonly T[]): T[] {
    return [...this].reverse();
  },
  toSpliced<T>(this: readonly T[], ...changes: [start: number, count: number, ...added: T[]]): T[] {
    const copy = [...this];
    copy.splice(...changes);
    return copy;
  },
  with<T>(this: readonly T[], index: number, value: T): T[] {
    const copy = [...this];
    copy[index < 0 ? index + copy.length : index] = value;
    return copy;
  },
};

for (const [name, value] of Object.entries(METHODS))
  if (!(name in Array.prototype))
    Object.defineProperty(Array.prototype, name, { value, writable: true, configurable: true });

export {};
