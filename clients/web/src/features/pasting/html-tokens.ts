export interface Tag {
  /** In lower case, like the names of the attributes. */
  readonly name: string;
  readonly attributes: ReadonlyMap<string, string>;
}

export type Token =
  | ({ readonly kind: "open" } & Tag)
  | { readonly kind: "close"; readonly name: string }
  | { readonly kind: "text" | "css"; readonly text: string };

/** Elements whose content is no markup, and is not shown. */
const RAW = /^(style|script|title|xml|noscript|template|iframe)$/;
const ENTITIES = new Map(Object.entries({ "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"', "&nbsp;": "\u00a0" }));

/**
 * Divides HTML into tags and text, without making elements, so nothing runs or loads. `DOMParser` would apply the page's
 * Content-Security-Policy, and report each style of the clipboard as a violation.
 */
export function* tokensOf(html: string): Generator<Token> {
  const next = /<!--[^]*?(?:-->|$)|<[!?][^>]*>?|<(\/?)([a-z][^\s/>]*)|([^][^<]*)/iy;
  for (let found = next.exec(html); found; found = next.exec(html)) {
    const [, slash, tagName, text] = found;
    if (text) yield { kind: "text", text: decode(text) };
    if (!tagName) continue;
    const name = tagName.toLowerCase();
    const { attributes, end } = attributesAt(html, next.lastIndex);
    next.lastIndex = end;
    if (slash) yield { kind: "close", name };
    else if (!RAW.test(name)) yield { kind: "open", name, attributes };
    else if (html[end - 2] !== "/") {
      const close = Object.assign(new RegExp(`</${name}`, "gi"), { lastIndex: end });
      next.lastIndex = close.exec(html)?.index ?? html.length;
      if (name === "style") yield { kind: "css", text: html.slice(end, next.lastIndex) };
    }
  }
}

function attributesAt(html: string, start: number): { attributes: Map<string, string>; end: number } {
  const next = /[\s/=]*(?:>|$|([^\s/=>]+)(?:\s*=\s*(?:"([^"]*)"?|'([^']*)'?|([^\s>]*)))?)/y;
  const attributes = new Map<string, string>();
  next.lastIndex = start;
  for (;;) {
    const [, name, double, single, bare] = next.exec(html)!;
    if (!name) return { attributes, end: next.lastIndex };
    attributes.set(name.toLowerCase(), double ?? single ?? bare ?? "");
  }
}

/** The browser knows all names of characters. It gets only the name, which cannot hold markup. */
function decode(text: string): string {
  return text.replace(/&#?\w{1,32};/g, (entity) => {
    if (!ENTITIES.has(entity))
      ENTITIES.set(entity, new DOMParser().parseFromString(`<body>${entity}`, "text/html").body.textContent);
    return ENTITIES.get(entity)!;
  });
}
