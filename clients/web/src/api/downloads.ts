import { pauseAfter, timeLimitAfter } from "../../../sdk/store-timing.js";

/** `failed`: a download is being repeated. `stuck`: only a reload of the page can help, for example after an upgrade. */
export type DownloadProblem = "failed" | "stuck" | null;

const problems = new Map<unknown, DownloadProblem>();
const listeners = new Set<() => void>();
const started = new Map<string, Promise<unknown>>();

/**
 * Tries an `import()` until it succeeds. It first fetches the files into the browser's cache, because an import that hangs
 * cannot be aborted, and some browsers never repeat one that has failed.
 */
export async function download<Module>(load: () => Promise<Module>, files: readonly string[] = []): Promise<Module> {
  const missing = files.map((file) => `/web/${file}`).filter((url) => started.has(url) || !isInPage(url));
  await Promise.all(missing.map(fetchFile));
  // In the order of the list, on which their rules depend.
  const styles = missing.filter((url) => url.endsWith(".css")).map((url) => repeat(() => addStyleSheet(url)));
  await Promise.all(styles);
  return repeat(load);
}

/** For `useSyncExternalStore`. */
export const getDownloadProblem = (): DownloadProblem => [...problems.values()].sort().at(-1) ?? null;
export function watchDownloads(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

const isInPage = (url: string): boolean => document.querySelector(`[href="${url}"], [src="${url}"]`) !== null;

/** Fetches a built file once, and returns its content if it is JSON. */
export function fetchFile(url: string): Promise<unknown> {
  let isGone = false;
  // The cache tells requests apart by this header, so it is the one that the browser will send.
  const headers = url.endsWith(".css") ? { accept: "text/css,*/*;q=0.1" } : {};
  const attempt = async (signal: AbortSignal): Promise<unknown> => {
    const response = await fetch(url, { headers, signal });
    isGone = response.status === 404;
    if (!response.ok) throw new Error(`${url} has status ${response.status}.`);
    return url.endsWith(".json") ? response.json() : void (await response.arrayBuffer());
  };
  const file = started.get(url) ?? repeat(attempt, () => isGone);
  started.set(url, file);
  return file;
}

function addStyleSheet(href: string): Promise<unknown> {
  const known = document.querySelector<HTMLLinkElement>(`link[href="${href}"]`);
  const link = known ?? Object.assign(document.createElement("link"), { rel: "stylesheet", crossOrigin: "", href });
  return new Promise((resolve, reject) => {
    if (link.sheet) resolve(null);
    link.addEventListener("load", resolve);
    link.addEventListener("error", () => (link.remove(), reject(new Error(`${href} could not be loaded.`))));
    if (!known) document.head.append(link);
  });
}

async function repeat<Result>(
  attempt: (signal: AbortSignal) => Promise<Result>,
  mayBeStuck = () => true,
): Promise<Result> {
  for (let failures = 1, timeouts = 0; ; failures += 1) {
    const signal = AbortSignal.timeout(timeLimitAfter(timeouts));
    try {
      const result = await Promise.race([
        attempt(signal),
        new Promise<never>((_, reject) => (signal.onabort = reject)),
      ]);
      if (problems.delete(attempt)) listeners.forEach((listener) => listener());
      return result;
    } catch (error) {
      console.warn("A download has failed.", error);
      if (signal.aborted) timeouts += 1;
      problems.set(attempt, failures + 2 * timeouts > 2 && mayBeStuck() ? "stuck" : "failed");
      listeners.forEach((listener) => listener());
      await new Promise((resolve) => setTimeout(resolve, pauseAfter(failures)));
    }
  }
}
