// Writes the files plain-*.docx and tracked-*.docx again; needs a build and LibreOffice. LibreOffice opens each clean
// text, the edits are made in its own format, and it saves the result as DOCX.
// negotiating-0.3.0.docx was written by release 0.3.0 and saved by LibreOffice. It must stay as it is.
import "reflect-metadata";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const built = (path) => import(`../../../dist/src/domain/${path}.js`);
const { paragraphBlock } = await built("documents/contents/paragraph-block.rules");
const { renderDocx } = await built("documents/formats/render-docx");
const { paragraphLabels } = await built("recommendation/reading/printed-label.rules");

const LEVELS = ["PARAGRAPH", "HEADING", "PARAGRAPH", "SUBPARAGRAPH", "PARAGRAPH", "ANNEX", "UNNUMBERED"];
const here = fileURLToPath(new URL(".", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "amended-files-"));
const texts = Object.entries(JSON.parse(readFileSync(join(here, "texts.json"), "utf8")));

function convert(format, to, files) {
  const options = [`-env:UserInstallation=file://${folder}/profile`, "--headless", "--convert-to", format];
  execFileSync("soffice", [...options, "--outdir", to, ...files], { cwd: folder });
}

function edit(xml, text, isTracked) {
  const author = "<dc:creator>Kenya</dc:creator><dc:date>2019-04-09T10:00:00</dc:date>";
  const regions = [];
  const track = (kind, content = "") => {
    const id = `ct${regions.length}`;
    const change = `<text:${kind}><office:change-info>${author}</office:change-info>${content}</text:${kind}>`;
    regions.push(`<text:changed-region xml:id="${id}" text:id="${id}">${change}</text:changed-region>`);
    return `text:change-id="${id}"`;
  };
  const inserted = (words) => {
    const id = isTracked && track("insertion");
    return id ? `<text:change-start ${id}/>${words}<text:change-end ${id}/>` : words;
  };
  const deleted = isTracked ? `<text:change ${track("deletion", `<text:p>${text.old}</text:p>`)}/>` : "";
  const comment = `<office:annotation>${author}<text:p>Ask the capital</text:p></office:annotation>`;
  const end = xml.indexOf("</text:p>", xml.indexOf(text.paragraphs[3]));
  return (xml.slice(0, end) + inserted(`</text:p><text:p>${text.number} ${text.added}`) + xml.slice(end))
    .replace(` ${text.old} `, ` ${deleted}${inserted(text.new)}${comment} `)
    .replace(/<office:text\b[^>]*>/, `$&<text:tracked-changes>${regions.join("")}</text:tracked-changes>`);
}

for (const [locale, { title, paragraphs }] of texts) {
  const rows = paragraphs.map((text, at) => ({ kind: at ? "OPERATIVE" : "PREAMBULAR", level: LEVELS[at], text }));
  const blocks = paragraphLabels(rows, locale).map((label, at) => paragraphBlock({ ...rows[at], label }));
  const file = await renderDocx({
    language: locale.toLowerCase(),
    title,
    masthead: { organisation: "Border Forum", conference: "First meeting", symbol: "BF/1/R.1", details: ["Lyon"] },
    blocks: [{ kind: "title", text: title }, ...blocks],
    versionMark: "rotunda:0190a000-0000-7000-8000-000000000001:v2",
  });
  writeFileSync(join(folder, `${locale}.docx`), file);
}
convert(
  "fodt",
  folder,
  texts.map(([locale]) => `${locale}.docx`),
);
const edited = texts.flatMap(([locale, text]) =>
  ["plain", "tracked"].map((way) => {
    const path = join(folder, `${way}-${locale.toLowerCase()}.fodt`);
    writeFileSync(path, edit(readFileSync(join(folder, `${locale}.fodt`), "utf8"), text, way === "tracked"));
    return path;
  }),
);
convert("docx", here, edited);
rmSync(folder, { recursive: true });
