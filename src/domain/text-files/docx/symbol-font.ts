/** The font Symbol has Greek letters in the places of Latin ones, so "mg" in it reads "μγ". */
const PLACES = "ABCDEFGHIKLMNOPQRSTUWXYZabcdefghiklmnopqrstuwxyz-\xa3\xae\xb0\xb1\xb3\xb4\xb7\xb9\xbb\xbe";
const SIGNS = "ΑΒΧΔΕΦΓΗΙΚΛΜΝΟΠΘΡΣΤΥΩΞΨΖαβχδεφγηικλμνοπθρστυωξψζ−≤→°±≥×•≠≈—";

/** Returns what a text in the font Symbol shows. Word stores a sign as a private character, or as its last byte. */
export function fromSymbolFont(text: string): string {
  return text.replace(/[!-~\xa1-\xff\uf020-\uf0ff]/g, (one) => {
    const place = String.fromCharCode(one.charCodeAt(0) % 256);
    return SIGNS[PLACES.indexOf(place)] ?? (/[ !#%&(-?[\]]/.test(place) ? place : "\ufffd");
  });
}
