import { download, filesToFetch } from "../api/downloads.js";
import { loadMessages } from "./messages.js";

/** The build sends every `import()` through this function, with the scripts and styles that the module needs. */
export async function importWithMessages<Module>(
  load: () => Promise<Module>,
  files: readonly string[] = [],
): Promise<Module> {
  const urls = filesToFetch(files);
  const [module] = await Promise.all([
    download(load, urls),
    ...urls.filter((url) => url.endsWith(".js")).map(loadMessages),
  ]);
  return module;
}
