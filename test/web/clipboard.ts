import type { Locator } from "playwright-core";

/** Shows HTML in another tab, copies it there with the keyboard, and pastes it over the text of a field. */
export async function pasteFromPage(field: Locator, html: string): Promise<void> {
  const source = await field.page().context().newPage();
  await source.setContent(html);
  await source.keyboard.press("Control+a");
  await source.keyboard.press("Control+c");
  await source.close();
  await field.press("Control+a");
  await field.press("Control+v");
}

/** Pastes HTML at the cursor exactly as another program has put it on the clipboard. */
export async function pasteFromProgram(field: Locator, html: string, plain: string): Promise<void> {
  await field.page().evaluate(`addEventListener("copy", (event) => {
    event.clipboardData.setData("text/html", ${JSON.stringify(html)});
    event.clipboardData.setData("text/plain", ${JSON.stringify(plain)});
    event.preventDefault();
  }, { once: true })`);
  await field.press("Control+c");
  await field.press("Control+v");
}

/** Drags texts by their media types, or files by their paths, from outside of the browser to the top left of an element. */
export async function dropOn(target: Locator, texts: Record<string, string>, files: string[] = []): Promise<void> {
  await target.scrollIntoViewIfNeeded();
  const { x, y } = (await target.boundingBox())!;
  const browser = await target.page().context().newCDPSession(target.page());
  const items = Object.entries(texts).map(([mimeType, data]) => ({ mimeType, data }));
  for (const type of ["dragEnter", "dragOver", "drop"] as const)
    await browser.send("Input.dispatchDragEvent", {
      type,
      x: x + 14,
      y: y + 16,
      data: { items, files, dragOperationsMask: 1 },
    });
}
