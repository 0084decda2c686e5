/** Minimum time between two announcements of figures, in milliseconds. */
const INTERVAL = 15_000;

let waiting: string | null = null;
let timer: ReturnType<typeof setTimeout> | undefined;
let announcedAt = -Infinity;

/** Makes screen readers read a text at once: the result of the user's own action, or something urgent. */
export function announceNow(text: string): void {
  announce("say-now", text);
}

/** Makes screen readers read a text: "say-now" interrupts, "say-politely" waits until they are silent. */
export function announce(region: "say-now" | "say-politely", text: string): void {
  const element = document.getElementById(region);
  if (!element) return;
  // Screen readers ignore an unchanged text, so a repetition gets an invisible extra character.
  element.textContent = element.textContent === text ? `${text}\u00a0` : text;
}

/** The next user of a device must not hear what the last one was told. */
export function clearAnnouncements(): void {
  waiting = null;
  for (const region of ["say-now", "say-politely"]) document.getElementById(region)?.replaceChildren();
}

/** Announces figures that change often: at most every 15 seconds, and only the latest. */
export function announceFigures(text: string): void {
  waiting = text;
  const wait = Math.max(0, announcedAt + INTERVAL - performance.now());
  timer ??= setTimeout(() => {
    timer = undefined;
    announcedAt = performance.now();
    if (waiting !== null) announce("say-politely", waiting);
    waiting = null;
  }, wait);
}
