import { basename, join } from "node:path";
import { expect } from "@jest/globals";
import type { Browser, BrowserContext } from "playwright-core";

declare const failureListeners: Set<() => Promise<void>>; // see test-environment.mjs

let failureCount = 0;

/** Records what happens in each context of a browser, and keeps that if a test or a hook fails. */
export function recordTraces(browser: Browser): void {
  const newContext = browser.newContext.bind(browser);
  // `browser.newPage()` calls it too.
  browser.newContext = async (options) => {
    const context = await newContext(options);
    await context.tracing.start({ snapshots: true });
    return context;
  };
  const listener = (): Promise<void> => keepTraces(browser);
  failureListeners.add(listener);
  browser.on("disconnected", () => failureListeners.delete(listener));
}

/** Writes the trace of each open context and a picture of each page, and prints their folder. */
export async function keepTraces(browser: Browser): Promise<void> {
  if (browser.contexts().length === 0) return;
  const { testPath, currentTestName = "the set-up" } = expect.getState();
  failureCount += 1;
  const folder = join(process.env["ROTUNDA_TEST_TRACES"]!, `${basename(testPath!, ".test.ts")}-${failureCount}`);
  // A page that has crashed or hangs must not hide the failure.
  await Promise.allSettled(browser.contexts().map((context, at) => keepTrace(context, join(folder, `user-${at + 1}`))));
  process.stderr.write(`Traces of “${currentTestName}”: ${folder}\n`);
}

async function keepTrace(context: BrowserContext, name: string): Promise<void> {
  const pictures = context
    .pages()
    .map((page, at) => page.screenshot({ path: `${name}-${at + 1}.png`, timeout: 10_000 }));
  await Promise.allSettled(pictures);
  await context.tracing.stopChunk({ path: `${name}.zip` });
  await context.tracing.startChunk();
}
