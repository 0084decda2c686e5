import { fillIn } from "./known-ids.js";

/**
 * Returns the active tab as code: a curl command for queries and mutations, a graphql-ws program for subscriptions. The code never
 * contains the token. It reads the environment variable ROTUNDA_TOKEN.
 */
export function asSnippet({ query, variables }) {
  const payload = { query, variables: fillIn(parse(variables)).variables };
  return /^\s*subscription\b/m.test(query) ? asSubscription(payload) : asCurl(payload);
}

function asCurl(payload) {
  const quoted = JSON.stringify(payload).replaceAll("'", "'\\''");
  return [
    `curl -sS '${location.origin}${location.pathname}' \\`,
    `  -H 'content-type: application/json' \\`,
    `  -H "authorization: Bearer $ROTUNDA_TOKEN" \\`,
    `  --data-raw '${quoted}'`,
  ].join("\n");
}

function asSubscription(payload) {
  return `// npm install graphql graphql-ws; save as live.mjs; ROTUNDA_TOKEN=… node live.mjs
import { createClient } from "graphql-ws";

const client = createClient({
  url: "${location.origin.replace(/^http/, "ws")}${location.pathname}",
  connectionParams: { authorization: \`Bearer \${process.env.ROTUNDA_TOKEN}\` },
});
for await (const event of client.iterate(${JSON.stringify(payload)})) console.log(JSON.stringify(event));
`;
}

function parse(text) {
  try {
    return JSON.parse(text || "{}");
  } catch {
    return {};
  }
}
