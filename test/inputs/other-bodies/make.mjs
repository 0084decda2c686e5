/**
 * Lets LibreOffice save the invented Word files of this folder again, as Word and PDF files in saved/. They are committed,
 * so only who changes them needs `soffice`.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const NAMES = ["decimal-clauses", "foreword", "raised-letter", "resuelve", "topic-line", "two-resolutions"];
const profile = mkdtempSync(join(tmpdir(), "other-bodies-"));
const options = [`-env:UserInstallation=file://${profile}`, "--headless"];
const sources = NAMES.map((name) => join(import.meta.dirname, `${name}.docx`));
for (const format of ["docx", "pdf"])
  execFileSync("soffice", [
    ...options,
    "--convert-to",
    format,
    "--outdir",
    join(import.meta.dirname, "saved"),
    ...sources,
  ]);
rmSync(profile, { recursive: true });
