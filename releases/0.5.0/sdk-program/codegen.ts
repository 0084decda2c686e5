import { scalars } from "rotunda-sdk/schema-types";

export default {
  schema: "node_modules/rotunda-sdk/schema.graphql",
  documents: "src/**/*.{ts,tsx}",
  generates: { "src/gql/": { preset: "client", config: { scalars } } },
};
