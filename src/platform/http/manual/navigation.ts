import { type Contents, FIRST_PAGE, isPage, linksIn, markdownOf, titleOf } from "./contents.js";
import { escapeHtml, inLanguage, writtenIn } from "./html.js";
import { fileIn, languagesOf, type Section } from "./sections.js";
import { type Language, WORDS } from "./words.js";

/** The pages to which the first page links below one of its headings. */
export interface Group {
  /** Empty for the first page itself and its introduction. */
  readonly heading: string;
  readonly files: readonly string[];
}

/** A page stands in the first group that links to it, and in the introduction only if none does. */
export function groupsOf({ root, addresses }: Contents): Group[] {
  const [introduction, ...parts] = markdownOf(root, FIRST_PAGE).split(/^## /m);
  const listed = new Set([FIRST_PAGE]);
  const newPagesIn = (markdown: string): string[] =>
    linksIn(FIRST_PAGE, markdown).filter(
      (file) => isPage(file) && addresses.has(file) && !listed.has(file) && listed.add(file),
    );
  const groups = parts.map((part) => ({ heading: part.split("\n", 1)[0]!.trim(), files: newPagesIn(part) }));
  return [
    { heading: "", files: [FIRST_PAGE, ...newPagesIn(introduction!)] },
    ...groups.filter(({ files }) => files.length > 0),
  ];
}

/** The links between the pages, as HTML for the readers of one language. */
export class Navigation {
  private readonly groups: readonly Group[];
  private readonly titles = new Map<string, string>();

  constructor(
    private readonly contents: Contents,
    private readonly language: Language,
  ) {
    this.groups = groupsOf(contents);
  }

  /** Only the group of the current page is unfolded, or else the first, so that the page is in view without a script. */
  sidebar(current?: string): string {
    const folder = current && folderOf(current);
    const unfolded =
      this.groups.find(({ heading, files }) => heading && files.some((file) => file === current || file === folder)) ??
      this.groups[1];
    const lists = this.groups.map((group) => {
      const items = group.files.map((file) => {
        const mark = file === current ? ' aria-current="page"' : file === folder ? ' aria-current="true"' : "";
        return `<li><a href="${this.addressOf(file)}"${mark}>${this.titleOf(file)}</a></li>`;
      });
      const list = `<ul>${items.join("")}</ul>`;
      if (!group.heading) return list;
      return `<details${group === unfolded ? " open" : ""}><summary lang="en">${escapeHtml(group.heading)}</summary>${list}</details>`;
    });
    return lists.join("\n");
  }

  /** The previous and the next page. Where the sidebar lists a folder, its pages follow one another. */
  neighbours(current: string): string {
    const folder = folderOf(current);
    const order = this.groups
      .flatMap(({ files }) => files)
      .flatMap((file) => (file === folder ? [file, ...linksIn(file, markdownOf(this.contents.root, file))] : file));
    const index = order.indexOf(current);
    if (index < 0) return "";
    const words = WORDS[this.language];
    const link = (file: string | undefined, rel: string, label: string): string =>
      file ? `<a rel="${rel}" href="${this.addressOf(file)}"><small>${label}</small> ${this.titleOf(file)}</a>` : "";
    const links = link(order[index - 1], "prev", words.previous) + link(order[index + 1], "next", words.next);
    return `<nav class="neighbours" aria-label="${words.neighbours}" ${writtenIn(this.language)}>${links}</nav>`;
  }

  private addressOf(file: string): string {
    return inLanguage(this.contents.addresses.get(file)!, this.language);
  }

  private titleOf(file: string): string {
    return this.titles.getOrInsertComputed(file, () => {
      const { root } = this.contents;
      const shown = languagesOf(root, file).includes(this.language) ? this.language : "en";
      return `<span ${writtenIn(shown)}>${escapeHtml(titleOf(markdownOf(root, fileIn(file, shown))))}</span>`;
    });
  }
}

const folderOf = (file: string): string => file.replace(/[^/]*$/, "");

/** Returns the links to the sections of a page; nothing if it has no two. */
export function tableOfContents(sections: readonly Section[], language: Language): string {
  const items = sections
    .filter(({ depth }) => depth === 2 || depth === 3)
    .map(
      ({ anchor, depth, heading }) =>
        `<li${depth === 3 ? ' class="minor"' : ""}><a href="#${anchor}">${escapeHtml(heading)}</a></li>`,
    );
  if (items.length < 2) return "";
  const { contents } = WORDS[language];
  return `<nav class="contents" aria-label="${contents}"><strong>${contents}</strong><ul>${items.join("")}</ul></nav>`;
}
