import type { Database } from "../../platform/database/database.js";
import { endCompressed } from "../../platform/http/compression.js";
import type { HttpRoute } from "../../platform/http/routes.js";
import { readOwnData } from "./own-data.js";

/** The address from which people download what is stored about them. It takes no id, so nobody can ask for another person. */
export const ownDataRoute = (database: Database): HttpRoute => ({
  method: "GET",
  path: "/personal-data.json",
  access: "token",
  parallelRequests: 1,
  handle: async ({ principal }, response) => {
    const data = await database.read((tx) => readOwnData(tx, principal!.accountId));
    response
      .setHeader("Content-Type", "application/json; charset=utf-8")
      .setHeader("Content-Disposition", 'attachment; filename="personal-data.json"')
      .setHeader("Cache-Control", "no-store");
    await endCompressed(response, `${JSON.stringify(data, null, 2)}\n`);
  },
});
