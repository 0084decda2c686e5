import { endCompressed } from "../../platform/http/compression.js";
import type { HttpRoute } from "../../platform/http/routes.js";
import { JSON_SCHEMA_FILE, jsonSchemaText } from "./file/json-schema.rules.js";

/** Editors load the schema without signing in. It says nothing about the API, so it needs no introspection. */
export function jsonSchemaRoute(): HttpRoute {
  let text: string | undefined;
  return {
    method: "GET",
    path: `/${JSON_SCHEMA_FILE}`,
    access: "public",
    parallelRequests: 4,
    handle: async (_request, response) => {
      response.setHeader("Content-Type", "application/schema+json; charset=utf-8");
      response.setHeader("Cache-Control", "no-cache");
      await endCompressed(response, (text ??= jsonSchemaText()));
    },
  };
}
