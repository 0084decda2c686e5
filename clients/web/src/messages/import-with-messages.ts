import { download } from "../api/downloads.js";
import { loadMessages } from "./messages.js";

/** The build sends every `import()` through this function, with the scripts, styles and catalogues that the module needs. */
export async function importWithMessages<Module>(
  load: () => Promise<Module>,
  files: readonly string[] = [],
): Promise<Module> {
  const catalogues = files.filter((file) => file.endsWith(".messages"));
  const code = files.filter((file) => !catalogues.includes(file));
  const [module] = await Promise.all([download(load, code), ...catalogues.map((file) => loadMessages(`/web/${file}`))]);
  return module;
}
