import type { Locator, Page } from "playwright-core";

export const SLIDES = { name: "slides.pdf", mimeType: "application/pdf", buffer: Buffer.from("%PDF-1.7\n%%EOF\n") };

interface PanelSpeaker {
  readonly name?: string;
  readonly office?: string;
  readonly abstract?: string;
  /** That of the slides. It must be a working language. */
  readonly language?: string;
}

/**
 * Gives the panel that /programme/speakers shows a speaker and slides, on a page in English. It presses only the filled button,
 * whose last press leads to the next panel or to the overview.
 */
export async function addSpeakerAndSlides(page: Page, speaker: PanelSpeaker = {}): Promise<void> {
  const { name = "Mei Lin Contoh", office = "Innovation Centre", abstract = "", language = "English" } = speaker;
  const filled = page.locator("main .is-main");
  await page.getByLabel("Speaker 1: name").fill(name);
  await page.getByLabel("Speaker 1: office").fill(office);
  await page.getByLabel("What it is about").fill(abstract);
  await filled.click();
  await chooseSlides(page, language);
  await page.getByText(`${language} ✓ uploaded`).waitFor();
  await filled.click();
  await page.locator(".slides-field").waitFor({ state: "detached" });
}

export async function chooseSlides(page: Page, language: string, file = SLIDES): Promise<void> {
  const button = page.getByRole("button", { name: `Choose a PDF … ${language}` });
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button.click()]);
  await chooser.setFiles(file);
}

/** Unfolds a sitting of the day that is shown, and returns its row. */
export async function unfoldSitting(page: Page, title: string): Promise<Locator> {
  const button = page.getByRole("button", { name: title, exact: true });
  await button.click();
  return page.locator(".sitting", { has: button });
}
