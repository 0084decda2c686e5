type Signs = ReadonlyMap<number, string>;

/** Each run of signs begins at its code. A space stands for a sign that is not known. */
function signsOf(runs: Readonly<Record<number, string>>): Signs {
  const signs = Object.entries(runs).flatMap(([first, run]) =>
    [...run].map((sign, index) => [Number(first) + index, sign] as const),
  );
  return new Map(signs.filter(([, sign]) => sign !== " "));
}

/** The font Symbol has Greek letters in the places of Latin ones, so "mg" in it reads "μγ". */
const FONTS: ReadonlyMap<string, Signs> = new Map([
  [
    "symbol",
    signsOf({
      0x21: "!∀#∃%&∋()∗+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_",
      0x61: "αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}∼",
      0xa0: "€ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…  ↵",
      0xbe: "—",
      0xc0: "ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓◊⟨®©™∑",
      0xf1: "⟩∫",
    }),
  ],
  [
    "wingdings",
    signsOf({
      0x28: "☎ ✉",
      0x4a: "☺ ☹",
      0x6c: "●○■☐☐☐☐◆◆◆❖◆☒",
      0x9e: "·• ○",
      0xa7: "▪☐",
      0xab: "★",
      0xd8: "➢",
      0xdf: "←→↑↓",
      0xe7: "←→↑↓",
      0xef: "⇦⇨⇧⇩⬄",
      0xfb: "✗✓☒☑",
    }),
  ],
  ["wingdings 2", signsOf({ 0x4f: "✗✓☒☑☒☒", 0x97: "•●○", 0xa3: "☐" })],
  ["wingdings 3", signsOf({})],
  ["webdings", signsOf({ 0x61: "✓ ☐", 0x72: "✗" })],
]);

export const isSymbolFont = (font: string | undefined): boolean => FONTS.has(font?.toLowerCase() ?? "");

/**
 * Returns what a text shows in a font of symbols, with U+FFFD for a sign that is not known. Word stores a sign as a
 * private character, or as its last byte.
 */
export function fromSymbolFont(text: string, font: string | undefined): string {
  const signs = FONTS.get(font?.toLowerCase() ?? "");
  return text.replace(/[!-~\xa1-\xff\uf020-\uf0ff]/g, (one) =>
    one === "\uf020" ? " " : (signs?.get(one.charCodeAt(0) % 256) ?? "\ufffd"),
  );
}
