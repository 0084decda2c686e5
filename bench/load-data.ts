/** Fills a database with the code of any build. It is a process, because the entities of two builds would collide. */
import "reflect-metadata";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Loader from "../src/domain/conference-import/conference-loader.service.js";
import type * as Demo from "../src/extensions/rehearsal/demo/demo-data.js";
import type * as Hooks from "../src/server/hooks.js";
import { serve } from "./bench-server.js";
import type * as App from "./rotunda-app.js";

export interface LoadOptions {
  readonly root: string;
  readonly location: App.DataLocation;
  /** Conference files. The access code of a person is "demo-" and the `ref`. */
  readonly files: readonly string[];
}

serve(async ({ root, location, files }: LoadOptions) => {
  const load = <Module>(path: string): Promise<Module> =>
    import(pathToFileURL(join(root, "dist", path)).href) as Promise<Module>;
  const app = await load<typeof App>("bench/rotunda-app.js");
  const { HOOKS } = await load<typeof Hooks>("src/server/hooks.js");
  const demo = await load<typeof Demo>("src/extensions/rehearsal/demo/demo-data.js");
  const { ConferenceLoader } = await load<typeof Loader>("src/domain/conference-import/conference-loader.service.js");
  const infrastructure = await app.openBenchInfrastructure(location);
  const loader = new ConferenceLoader(infrastructure.transactions, infrastructure.codes, HOOKS);
  if (files.length === 0) await demo.loadDemo(loader, root);
  for (const file of files)
    await loader.load(await demo.readDemoFile(file), {
      expiresAt: demo.DEMO_CODES_EXPIRE_AT,
      demoCode: ({ ref }) => `demo-${ref}`,
    });
  await infrastructure.close();
  return { port: 0 };
});
