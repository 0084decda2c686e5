import { hasFontsFor } from "./pdf-fonts.js";

/** The main file of the process that `findMissingFonts()` starts. */
process.stdout.write(JSON.stringify(process.argv.slice(2).filter((text) => !hasFontsFor(text))));
