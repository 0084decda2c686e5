/** @import { Browser, Page } from "playwright-core" */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** How long a page gets to load its fonts, data and events, in milliseconds. */
const SETTLE = 1_500;
const PAGE_SIZES = [
  [360, 800],
  [1024, 768],
  [1920, 1080],
];

/** Takes pictures of pages in all sizes, colour schemes and languages, and measures how fast they appear. */
export class Camera {
  #paintTimes = {};

  /**
   * @param {Browser} browser
   * @param {string} origin
   * @param {string} directory
   * @param {Record<string, number[]>} [selection] Takes only these screens, as NAME.png: in this size, light and English.
   */
  constructor(browser, origin, directory, selection) {
    this.browser = browser;
    this.origin = origin;
    this.directory = directory;
    this.selection = selection;
    mkdirSync(directory, { recursive: true });
  }

  /**
   * Writes NAME-WIDTH-light.png and so on, with "-ar" for Arabic.
   *
   * `code`: the access code of the viewer; without it, nobody is signed in. `ready`: an element of the loaded page. `act`: brings the page into the state of the
   * picture. It must work in all languages, so it finds elements by their class.
   */
  async take(name, { path = "/", code, sizes = PAGE_SIZES, ready = "h1", act = async () => undefined }) {
    const { selection } = this;
    if (selection && !selection[name]) return;
    if (selection) sizes = [selection[name]];
    for (const language of selection ? ["en"] : ["en", "ar"]) {
      const hash = code ? `#code=${encodeURIComponent(code)}` : "";
      const page = await this.open(`/${language}${path}${hash}`, sizes.at(-1));
      await page.locator(ready).first().waitFor();
      await page.waitForTimeout(SETTLE);
      if (language === "en") this.#paintTimes[name] = await paintTimesOf(page);
      await act(page, language);
      for (const [width, height] of sizes) {
        await page.setViewportSize({ width, height });
        for (const colorScheme of selection ? ["light"] : ["light", "dark"]) {
          await page.emulateMedia({ colorScheme });
          await page.evaluate(chooseTheme, colorScheme);
          await page.waitForTimeout(150);
          const variant = `-${width}-${colorScheme}${language === "ar" ? "-ar" : ""}`;
          await this.save(page, selection ? name : name + variant);
        }
      }
      await page.close();
    }
    if (!selection) console.log(name);
  }

  /** @type {(path: string, size: number[]) => Promise<Page>} */
  async open(path, [width, height]) {
    const page = await this.browser.newPage({ viewport: { width, height }, timezoneId: "Europe/Paris" });
    await page.goto(this.origin + path);
    return page;
  }

  /** @type {(page: Page, name: string) => Promise<void>} Selected pictures are committed, so they get only 256 colours. */
  async save(page, name) {
    const file = join(this.directory, `${name}.png`);
    const picture = await page.screenshot();
    if (!this.selection) return writeFileSync(file, picture);
    const { default: sharp } = await import("sharp");
    await sharp(picture).png({ palette: true, dither: 0 }).toFile(file);
    console.log(name);
  }

  /** Writes the paint times of the first load of each page, in milliseconds. */
  writePaintTimes() {
    writeFileSync(join(this.directory, "paint-times.json"), `${JSON.stringify(this.#paintTimes, null, 2)}\n`);
  }
}

/** The hall screen is dark unless its user has chosen light colours. */
function chooseTheme(theme) {
  const { dataset } = globalThis.document.documentElement;
  if (dataset.theme) dataset.theme = theme;
}

async function paintTimesOf(page) {
  const times = await page.evaluate(
    () =>
      new Promise((resolve) => {
        const first = performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? null;
        const report = (largest) => resolve({ firstContentfulPaint: first, largestContentfulPaint: largest });
        new globalThis.PerformanceObserver((list) => report(list.getEntries().at(-1).startTime)).observe({
          type: "largest-contentful-paint",
          buffered: true,
        });
        setTimeout(() => report(null), 1_000);
      }),
  );
  return Object.fromEntries(Object.entries(times).map(([name, time]) => [name, time && Math.round(time)]));
}
