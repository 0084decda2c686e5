import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll } from "@jest/globals";
import { makeKeys } from "../../src/platform/auth/keys.js";
import { type TestServer, useServer } from "./server.js";

/** Like `useServer`, in production mode. Such a server makes no keys, so they are made before. */
export function useProductionServer(environment: Record<string, string> = {}): TestServer {
  const settings = { NODE_ENV: "production", KEY_DIR: "", ...environment };
  beforeAll(() => {
    settings.KEY_DIR = mkdtempSync(join(tmpdir(), "rotunda-keys-"));
    makeKeys(settings.KEY_DIR);
  });
  const server = useServer(settings);
  afterAll(() => rmSync(settings.KEY_DIR, { recursive: true, force: true }));
  return server;
}
