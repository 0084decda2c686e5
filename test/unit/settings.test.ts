import { expect, it } from "@jest/globals";
import { readConfig } from "../../src/config.js";

it("reads settings from a file with the line ends of Windows", () => {
  const config = readConfig({ PORT: "4251\r", WEBHOOKS: "on\r", DATA_DIR: "/srv/rotunda\r", DATABASE_URL: "\r" });
  expect(config).toMatchObject({ port: 4251, webhooks: true, dataDir: "/srv/rotunda", databaseUrl: null });
});
