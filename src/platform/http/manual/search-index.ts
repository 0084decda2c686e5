import { setImmediate } from "node:timers/promises";
import MiniSearch, { type SearchOptions } from "minisearch";
import { compoundsOf, type ExcerptPiece, excerptOf, placedWordsOf, plainOf, wordsOf } from "../../kernel/excerpt.js";
import { type Contents, isPage } from "./contents.js";
import { groupsOf } from "./navigation.js";
import { languagesOf, type Section, sectionsOf } from "./sections.js";
import type { Language } from "./words.js";

/** Anybody may search, so the work for one request is bounded. */
const MAX_QUERY_LENGTH = 200;
const MAX_QUERY_WORDS = 12;
const MAX_RESULTS = 30;

/** The words around the subject of a question, which count only if the query has no other. */
const FILLER = /^(a|an|the|i|my|to|of|is|do|does|can|how|what|where|why|je|le|la|les|un|une|de|como|el|los|las|كيف)$/;

export interface Entry extends Section {
  readonly id: number;
  readonly address: string;
  /** That of the page. */
  readonly title: string;
  /** The heading above the page in the sidebar, if any. */
  readonly group: string;
  readonly language: Language;
  /** All in which the page exists. */
  readonly languages: readonly Language[];
  readonly weight: number;
}

export interface Results {
  readonly outcome: "noWords" | "nothing" | "closest" | "found";
  readonly isShortened: boolean;
  readonly count: number;
  readonly best: readonly { readonly entry: Entry; readonly excerpt: readonly ExcerptPiece[] }[];
}

/** The sections of all pages, in all their languages. */
export class SearchIndex {
  private readonly entries: Entry[] = [];
  private readonly index = new MiniSearch<Entry>({
    fields: ["heading", "title", "text"],
    // "email" finds "e-mail".
    tokenize: (text) => [...placedWordsOf(text), ...compoundsOf(text)].map(({ word }) => word),
    processTerm: termOf,
    searchOptions: { tokenize: wordsOf, boost: { heading: 4, title: 2 }, prefix: (term) => term.length > 2 },
  });

  /** Lets other requests through after each page, because the server may be running a meeting. */
  static async build(contents: Contents): Promise<SearchIndex> {
    const search = new SearchIndex();
    const groups = groupsOf(contents);
    for (const [file, address] of contents.addresses) {
      if (!isPage(file) || file.endsWith("/")) continue;
      const group = groups.find(({ files }) => files.includes(file));
      // Guides come before other pages, and those before what the sidebar does not list, such as old decisions.
      const weight = !group ? 0.4 : group === groups[1] ? 1.5 : 1;
      const languages = languagesOf(contents.root, file);
      for (const language of languages) {
        const sections = sectionsOf(contents.root, file, language);
        const page = {
          address,
          title: sections[0]?.heading ?? "",
          group: group?.heading ?? "",
          language,
          languages,
          weight,
        };
        for (const section of sections) search.add({ ...section, ...page, id: search.entries.length });
        await setImmediate();
      }
    }
    return search;
  }

  private add(entry: Entry): void {
    this.entries.push(entry);
    this.index.add(entry);
  }

  /** Finds the sections with all words. If there is none, it allows a typing error in each word, and then missing words. */
  find(query: string, language: Language): Results {
    const words = wordsOf(query.slice(0, MAX_QUERY_LENGTH));
    const isShortened = query.length > MAX_QUERY_LENGTH || words.length > MAX_QUERY_WORDS;
    if (words.length === 0) return { outcome: "noWords", isShortened, count: 0, best: [] };
    const used = words.slice(0, MAX_QUERY_WORDS);
    const subject = used.filter((word) => !FILLER.test(plainOf(word))).join(" ") || used.join(" ");
    const fuzzy = (term: string): number | false => term.length > 4 && 1;
    const attempts: SearchOptions[] = [
      { combineWith: "AND" },
      { combineWith: "AND", fuzzy },
      { combineWith: "OR", fuzzy },
    ];
    const boostDocument = (id: number): number => {
      const entry = this.entries[id]!;
      return entry.weight * (entry.language === language ? 2 : entry.languages.includes(language) ? 0.25 : 1);
    };
    for (const options of attempts) {
      const hits = this.index
        .search(subject, { ...options, boostDocument })
        .map(({ id, terms }) => ({ entry: this.entries[id as number]!, terms }));
      // A section that matches in several languages is shown in the best.
      const sections = [...Map.groupBy(hits, ({ entry }) => `${entry.address}#${entry.anchor}`).values()];
      if (sections.length === 0) continue;
      const best = sections
        .slice(0, MAX_RESULTS)
        .map(([hit]) => ({ entry: hit!.entry, excerpt: this.excerptOf(hit!.entry, hit!.terms) }));
      return { outcome: options.fuzzy ? "closest" : "found", isShortened, count: sections.length, best };
    }
    return { outcome: "nothing", isShortened, count: 0, best: [] };
  }

  /** A heading that stands directly above another one shows the text below that. */
  private excerptOf({ id, address }: Entry, terms: readonly string[]): ExcerptPiece[] {
    const text = this.entries.slice(id).find((entry) => entry.address === address && entry.text)?.text ?? "";
    const words = [...wordsOf(text), ...compoundsOf(text).map(({ word }) => word)];
    return excerptOf(text, new Set(words.filter((word) => terms.includes(termOf(word)))));
  }
}

/** Returns a word without accents, without the Arabic article, and without the s of a plural. */
function termOf(word: string): string {
  return plainOf(word).replace(/^(?:[وفبك]?ال|و?لل)(?=...)|(?<=..[^s])s$/g, "");
}
