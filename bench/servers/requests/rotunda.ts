/** The complete Rotunda server, with its limits, masked errors and background jobs. */
import "reflect-metadata";
import type { AddressInfo } from "node:net";
import { CONNECTION_LIMITS } from "../../../src/platform/http/limits.js";
import { openRotundaApp, type RotundaOptions } from "../../rotunda-app.js";
import { serve } from "../../bench-server.js";

serve(async (options: RotundaOptions) => {
  const { server } = await openRotundaApp(options);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", CONNECTION_LIMITS.backlog, resolve));
  return { port: (server.address() as AddressInfo).port };
});
