import type { Contents } from "./contents.js";
import { type Frame, layOut } from "./layout.js";
import { Navigation } from "./navigation.js";
import { renderPage } from "./render-page.js";
import { SearchIndex } from "./search-index.js";
import { searchPage } from "./search-page.js";
import { type Language, WORDS } from "./words.js";

/** The HTML of the manual. A page is made at its first request, and the index at the first search. */
export class Site {
  private readonly frames = new Map<Language, Frame>();
  private readonly pages = new Map<string, string>();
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

  async search(query: string, language: Language): Promise<string> {
    this.index ??= SearchIndex.build(this.contents).catch((error: unknown) => {
      this.index = undefined;
      throw error;
    });
    return layOut(this.frameOf(language), searchPage(query, (await this.index).find(query, language), language));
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
