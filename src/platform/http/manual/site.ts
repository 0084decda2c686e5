import { Semaphore } from "../../kernel/semaphore.js";
import type { Contents } from "./contents.js";
import { type Frame, layOut } from "./layout.js";
import { Navigation } from "./navigation.js";
import { renderPage } from "./render-page.js";
import { SearchIndex } from "./search-index.js";
import { searchPage } from "./search-page.js";
import { type Language, WORDS } from "./words.js";

/** Anybody may search, also during a vote. So after each search the next one waits this many times as long as it took. */
const PAUSE_FACTOR = 9;
const SEARCH_WAIT_MS = 3_000;

/** The HTML of the manual. A page is made at its first request, and the index at the first search. */
export class Site {
  private readonly frames = new Map<Language, Frame>();
  private readonly pages = new Map<string, string>();
  private readonly searching = new Semaphore(1, SEARCH_WAIT_MS);
  private index: Promise<SearchIndex> | undefined;

  constructor(
    private readonly contents: Contents,
    private readonly hasWebApp: boolean,
  ) {}

  page(file: string, language: Language): string {
    return this.pages.getOrInsertComputed(`${language} ${file}`, () =>
      layOut(this.frameOf(language), renderPage(this.contents, file, language)),
    );
  }

  missingPage(language: Language): string {
    return layOut(this.frameOf(language), { title: WORDS[language].missing, body: "" });
  }

  busyPage(language: Language): string {
    return layOut(this.frameOf(language), { title: WORDS[language].busy, body: "" });
  }

  /** Rejects with `Overloaded` if too many search at once. */
  async search(query: string, language: Language): Promise<string> {
    this.index ??= SearchIndex.build(this.contents).catch((error: unknown) => {
      this.index = undefined;
      throw error;
    });
    const index = await this.index;
    const release = await this.searching.acquire();
    const start = performance.now();
    try {
      return layOut(this.frameOf(language), searchPage(query, index.find(query, language), language));
    } finally {
      setTimeout(release, Math.min((performance.now() - start) * PAUSE_FACTOR, SEARCH_WAIT_MS / 2)).unref();
    }
  }

  private frameOf(language: Language): Frame {
    const { contents, hasWebApp } = this;
    return this.frames.getOrInsertComputed(language, () => ({
      language,
      navigation: new Navigation(contents, language),
      hasWebApp,
    }));
  }
}
