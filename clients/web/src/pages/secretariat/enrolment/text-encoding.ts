/** Matches a word in one of these alphabets, which are given without the letters of ASCII. */
const latin = (alphabets: string): RegExp =>
  new RegExp(`^(?=.*[a-z]|.$)(?:${alphabets.replace(/\S+/g, "[a-z$&]+").replaceAll(" ", "|")})$`, "iu");
const WESTERN = latin("àâæçéèêëîïôœùûü áéíñóúüºª áàâãçéêíóôõú äöüßé àèéìòù åäöé æøåé áðéíóúýþæö");
const CENTRAL = latin("áčďéěíňóřšťúůýž áäčďéíĺľňóôŕšťúýž ąćęłńóśźż áéíóöőúüű ăâîşţ čćđšž çë");
const CYRILLIC = /^(?=.*[аеёиіоуыэюяъ]|.$)\p{sc=Cyrillic}+$/iu;

/**
 * The encodings of older spreadsheets, each with what a word in it looks like. Files do not say which one they use. If several fit
 * equally well, the first is taken, so a pattern that accepts more comes later.
 */
const OLDER_ENCODINGS: Readonly<Record<string, RegExp>> = {
  "windows-1252": WESTERN,
  "windows-1250": CENTRAL,
  "windows-1254": latin("çğıİöşüâî"),
  "windows-1257": latin("ąčęėįšųūž āčēģīķļņšūž äöõüšž"),
  "windows-1258": latin("àáâăèéêíóôơùúưđ\u0300\u0301\u0303\u0309\u0323"),
  "iso-8859-2": CENTRAL,
  "windows-1256": /^[\u0621-\u0652پچژکگ]+$/u,
  "windows-1253": /^(?:[Α-Ω]+|(?!.*ς.)[Α-Ωα-ω]*[ΆΈ-Ώά-ίό-ώ][α-ωϊϋ]*)$/u,
  "windows-1255": /^[א-ת]+$/u,
  "windows-1251": CYRILLIC,
  "euc-kr": /^\p{sc=Hangul}+$/u,
  shift_jis: /^[\p{sc=Han}\u3041-\u30ff]+$/u,
  gb18030: /^\p{sc=Han}+$/u,
  big5: /^\p{sc=Han}+$/u,
  "windows-874": /^\p{sc=Thai}+$/u,
  "koi8-u": CYRILLIC,
  ibm866: CYRILLIC,
  macintosh: WESTERN,
  // A file in UTF-8 with a few damaged characters.
  "utf-8": /^[\p{L}\p{M}]+$/u,
};

/** Returns the encoding of a text file; null if it is one of OLDER_ENCODINGS, so that somebody must choose. */
export function encodingOf(bytes: Uint8Array): string | null {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  // In UTF-16, one of the two bytes of every separator, space and line end is zero. Other texts have hardly any.
  const zeros = [...bytes.keys()].filter((place) => bytes[place] === 0);
  if (zeros.length > bytes.length / 20) return zeros[0]! % 2 === 1 ? "utf-16le" : "utf-16be";
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return "utf-8";
  } catch {
    return null;
  }
}

export interface Decoding {
  readonly encoding: string;
  /** Cells that show the letters outside of ASCII. */
  readonly sample: string;
}

/** Returns the ways to read a file in an older encoding that look different, the most plausible first. */
export function decodingsOf(bytes: Uint8Array): Decoding[] {
  const all = Object.entries(OLDER_ENCODINGS).map(([encoding, pattern]) => {
    const text = new TextDecoder(encoding).decode(bytes);
    const cells = text.split(/[,;|"\t\r\n]+/).filter((cell) => /[^\0-\x7f]/.test(cell));
    const words = cells.slice(0, 2_000).flatMap((cell) => cell.split(/[\0-@[-`{-\x7f\s’–«»“”°،]/));
    const special = words.filter((word) => /[^\0-\x7f]/.test(word));
    const plausible = special.filter((word) => pattern.test(word) && !/\p{Ll}\p{Lu}|\p{Lu}{2}\p{Ll}/u.test(word));
    const score = special.length === 0 ? 1 : plausible.length / special.length;
    return { encoding, sample: sampleOf(cells), score, isDamaged: /[\ufffd\x80-\x9f]/.test(text) };
  });
  const sorted = all
    .sort((one, other) => other.score - one.score)
    .filter((one, place) => place === 0 || !one.isDamaged);
  return sorted.filter(({ sample }, place) => sorted.findIndex((one) => one.sample === sample) === place);
}

/** Returns the older encoding that fits best. */
export const likelyEncoding = (bytes: Uint8Array): string => decodingsOf(bytes)[0]!.encoding;

/** Takes only cells with a new letter, because encodings often differ in only a few. */
function sampleOf(cells: readonly string[]): string {
  let sample = "";
  for (const cell of cells) {
    if (sample.length > 120) break;
    const start = cell.trim().slice(0, 40);
    if ([...start].some((letter) => letter > "\x7f" && !sample.includes(letter)))
      sample += `${sample && " · "}${start}`;
  }
  return sample;
}

/** Returns whether the file is a workbook (.xlsx, .xls or .ods) and not a text. The server tells them apart. */
export function isWorkbook(bytes: Uint8Array): boolean {
  const start = [...bytes.subarray(0, 4)].map((byte) => byte.toString(16)).join();
  return start === "50,4b,3,4" || start === "d0,cf,11,e0";
}
