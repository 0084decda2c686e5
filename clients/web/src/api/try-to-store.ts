/** If the storage is full, it keeps the older value, and the new one exists only in the page. */
export function tryToStore(storage: Storage, key: string, value: string): void {
  try {
    storage.setItem(key, value);
  } catch {
    // Signing in and typing must go on.
  }
}
