import { MAX_FILE_CHARACTERS, MAX_PAGES } from "../file-limits.js";
import { FileRefused } from "../file-refused.js";
import type { Drawing } from "./drawing.js";
import { type Font, type Matrix, PagePainter } from "./page-painter.js";
// PDF.js changes global objects, so only the process that reads a file may import this.
import { AnnotationMode, getDocument, OPS } from "unpdf/pdfjs";

type PdfPage = Awaited<ReturnType<Awaited<ReturnType<typeof getDocument>["promise"]>["getPage"]>>;

/** What somebody has added to a page in a PDF viewer. */
interface Annotation {
  readonly subtype: string;
  readonly contentsObj?: { readonly str: string };
  readonly fieldValue?: unknown;
  readonly fieldType?: string;
  /** The four corners of each marked line. */
  readonly quadPoints?: Float32Array | null;
}

/** No picture is decoded, and nothing is loaded from elsewhere. The extra properties are the names of fonts and the codes of glyphs. */
const OPTIONS = {
  maxImageSize: 1,
  fontExtraProperties: true,
  enableXfa: false,
  useWasm: false,
  disableFontFace: true,
  useSystemFonts: false,
  verbosity: 0,
};

/** Returns the pages one by one, so that the glyphs of only one are in memory. Throws `FileRefused`. */
export async function* readPages(bytes: Buffer): AsyncGenerator<{ drawing: Drawing; comments: string[] }> {
  const task = getDocument({ ...OPTIONS, data: new Uint8Array(bytes) });
  try {
    const pdf = await task.promise;
    if (pdf.numPages > MAX_PAGES) throw new FileRefused("TEXT_FILE_TOO_MANY_PAGES", `It has ${pdf.numPages}.`);
    for (let [number, characters] = [1, 0]; number <= pdf.numPages; number += 1) {
      const page = await pdf.getPage(number);
      const annotations = (await page.getAnnotations()) as Annotation[];
      let drawing = await draw(page, page.rotate, annotations);
      for (const turn of drawing.turned.join("").length > drawing.glyphs.length ? [90, 180, 270] : []) {
        const other = await draw(page, (page.rotate + turn) % 360, annotations);
        if (other.glyphs.length > drawing.glyphs.length) drawing = other;
      }
      page.cleanup();
      characters += drawing.glyphs.length;
      if (characters > MAX_FILE_CHARACTERS) throw new FileRefused("TEXT_FILE_TOO_MUCH_TEXT");
      yield { drawing, comments: annotations.map(commentOf).filter((text) => text.trim() !== "") };
    }
  } catch (error) {
    throw (error as Error).name === "PasswordException" ? new FileRefused("TEXT_FILE_PROTECTED") : error;
  } finally {
    await task.destroy();
  }
}

async function draw(page: PdfPage, rotation: number, annotations: readonly Annotation[]): Promise<Drawing> {
  const { fnArray, argsArray } = await page.getOperatorList({ annotationMode: AnnotationMode.DISABLE });
  const { width, height, transform } = page.getViewport({ scale: 1, rotation });
  const drawing: Drawing = { width, height, glyphs: [], rules: [], turned: [] };
  const fonts = new Map<string, Font>();
  const painter = new PagePainter(drawing, transform as unknown as Matrix, fonts);
  for (const { subtype, quadPoints: corners } of annotations)
    for (let at = 0; subtype === "StrikeOut" && corners && at < corners.length; at += 8) {
      const y = (corners[at + 1]! + corners[at + 5]!) / 2;
      painter.addRule([corners[at]!, y, corners[at + 2]!, y]);
    }
  for (const [index, operator] of fnArray.entries()) {
    const operands = (argsArray[index] ?? []) as unknown[];
    const name = operands[0] as string;
    if (operator === OPS.setFont && !fonts.has(name))
      fonts.set(name, await new Promise<Font>((resolve) => void page.commonObjs.get(name, resolve)));
    if (operator === OPS.transform) painter.transform(operands as unknown as Matrix);
    else painter.apply(operator, operands);
  }
  return drawing;
}

function commentOf({ subtype, contentsObj, fieldType, fieldValue }: Annotation): string {
  if (fieldType === "Tx" && typeof fieldValue === "string") return fieldValue;
  return subtype === "Link" || subtype === "Popup" ? "" : (contentsObj?.str ?? "");
}
