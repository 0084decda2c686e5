/** Opens a channel to the other tabs of this origin. Returns null if the browser has no BroadcastChannel or blocks it. */
export function openChannel(name: string): InstanceType<typeof BroadcastChannel> | null {
  try {
    return new BroadcastChannel(name);
  } catch {
    return null;
  }
}
