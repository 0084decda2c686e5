import js from "@eslint/js";
import graphql from "@graphql-eslint/eslint-plugin";
import reactHooks from "eslint-plugin-react-hooks";
import tseslint from "typescript-eslint";

const browser = {
  addEventListener: "readonly",
  window: "readonly",
  document: "readonly",
  location: "readonly",
  history: "readonly",
  fetch: "readonly",
  AbortSignal: "readonly",
  WebSocket: "readonly",
  URL: "readonly",
  URLSearchParams: "readonly",
  Blob: "readonly",
  sessionStorage: "readonly",
  localStorage: "readonly",
  navigator: "readonly",
  setTimeout: "readonly",
  clearTimeout: "readonly",
  setInterval: "readonly",
  clearInterval: "readonly",
  console: "readonly",
  self: "readonly",
  globalThis: "readonly",
  Worker: "readonly",
  Event: "readonly",
  CustomEvent: "readonly",
  MutationObserver: "readonly",
  AbortController: "readonly",
  DOMException: "readonly",
  Response: "readonly",
  HTMLElement: "readonly",
  Node: "readonly",
  queueMicrotask: "readonly",
  structuredClone: "readonly",
  performance: "readonly",
  requestAnimationFrame: "readonly",
  crypto: "readonly",
  Storage: "readonly",
  YogaGraphiQL: "readonly",
  graphqlWs: "readonly",
};
const node = {
  process: "readonly",
  console: "readonly",
  Buffer: "readonly",
  URL: "readonly",
  setTimeout: "readonly",
  clearTimeout: "readonly",
  setInterval: "readonly",
  clearInterval: "readonly",
  setImmediate: "readonly",
  fetch: "readonly",
  performance: "readonly",
  TextDecoder: "readonly",
  TextEncoder: "readonly",
  AbortSignal: "readonly",
};

const spreadOfLiteral = {
  selector: ":matches(ObjectExpression > SpreadElement, JSXSpreadAttribute) > ObjectExpression",
  message: "Write the properties themselves instead of ...{ a, b }.",
};

const sql = (pattern) => `Literal[value=/${pattern}/i], TemplateElement[value.raw=/${pattern}/i]`;
const WRITE = "/^(insert|into|update|upsert|save|delete|remove|getRepository)/";
const writesTo = (entity, table) => [
  `CallExpression:matches([callee.name=${WRITE}], [callee.property.name=${WRITE}]) > Identifier[name=${entity}]`,
  sql(String.raw`(INTO|UPDATE|DELETE\s+FROM)\s+"?${table}\b`),
];
const CHANGE =
  "CallExpression[callee.property.name=/^(update|upsert|getRepository)$/][arguments.0.name=Recommendation]";

/** The writes that only these files may make. Columns that are not written out could include the state. */
const OWNERS = {
  "src/domain/identity/**": writesTo("AccessCode", "access_code"),
  "src/domain/conference/**": writesTo("Participation", "participation"),
  "src/domain/recommendation/change-state.ts": [
    `${CHANGE} > :nth-child(3) > :matches([key.name=state], SpreadElement)`,
    `${CHANGE}[arguments.2.type!=ObjectExpression]`,
    sql(String.raw`UPDATE\s+"?recommendation\b((?!WHERE)[^])*[\s,]state\s*=`),
  ],
};

const serverSyntax = (ownFiles) => ({
  "no-restricted-syntax": [
    "error",
    spreadOfLiteral,
    {
      selector: "MemberExpression[object.name='tx'][property.name='append']",
      message: "Declare the event and use tx.publish(), which checks its payload.",
    },
    {
      selector: "MemberExpression[object.name='tx'][property.name=/^(save|remove)$/]",
      message: "Use insert(), update() or delete(), which name their table.",
    },
    ...Object.entries(OWNERS)
      .filter(([owner]) => owner !== ownFiles)
      .map(([owner, writes]) => ({ selector: writes.join(", "), message: `Write this with a function of ${owner}.` })),
  ],
});

const useSeed =
  "Use `random` of test/support/seed.ts for a choice, and randomUUID() or randomBytes() for a unique name.";
const importsWithoutSeed = [
  { name: "fast-check", message: "Import test/support/fast-check.ts, which sets the seed." },
  ...["node:crypto", "crypto"].map((name) => ({ name, importNames: ["randomInt"], message: useSeed })),
];

export default tseslint.config(
  { ignores: ["dist/", "node_modules/", ".data/", "coverage/", "test/releases/*/", "clients/web/src/api/generated/"] },
  { files: ["**/*.{js,mjs,cjs,ts,tsx}"], ...js.configs.recommended },
  { files: ["**/*.{js,mjs,cjs,ts,tsx}"], rules: { "no-restricted-syntax": ["error", spreadOfLiteral] } },
  {
    files: ["schema/schema.graphql"],
    plugins: { "@graphql-eslint": graphql },
    languageOptions: { parser: graphql.parser, parserOptions: { graphQLConfig: { schema: "schema/schema.graphql" } } },
    rules: {
      ...graphql.configs["flat/schema-relay"].rules,
      "@graphql-eslint/relay-edge-types": ["error", { listTypeCanWrapOnlyEdgeType: false, shouldImplementNode: false }],
      "@graphql-eslint/input-name": ["error", { checkInputType: true, caseSensitiveInputType: false }],
      "@graphql-eslint/naming-convention": [
        "error",
        {
          types: "PascalCase",
          FieldDefinition: "camelCase",
          InputValueDefinition: "camelCase",
          Argument: "camelCase",
          EnumValueDefinition: "UPPER_CASE",
          "FieldDefinition[parent.name.value=Query]": { forbiddenPrefixes: ["query", "get", "list"] },
        },
      ],
      "@graphql-eslint/no-hashtag-description": "error",
      "@graphql-eslint/no-scalar-result-type-on-mutation": "error",
      "@graphql-eslint/no-unreachable-types": "error",
      "@graphql-eslint/require-description": [
        "error",
        {
          types: true,
          ignoredSelectors: ["ObjectTypeDefinition[name.value=/^(Query|Mutation|Subscription)$/]"],
          FieldDefinition: true,
          InputValueDefinition: true,
          EnumValueDefinition: true,
          DirectiveDefinition: true,
        },
      ],
    },
  },
  { files: ["**/*.mjs", "**/*.cjs", "clients/sdk/*.js"], languageOptions: { globals: node } },
  { files: ["**/*.cjs"], languageOptions: { globals: { __dirname: "readonly" } } },
  { files: ["clients/{playground,reference,web,examples,examples/app}/*.js"], languageOptions: { globals: browser } },
  {
    files: ["clients/examples/**/*.jsx"],
    languageOptions: { globals: browser, parserOptions: { ecmaFeatures: { jsx: true } } },
  },
  {
    files: ["**/*.ts"],
    ignores: ["clients/web/**"],
    extends: [...tseslint.configs.recommendedTypeChecked],
    languageOptions: { parserOptions: { project: "./tsconfig.json", tsconfigRootDir: import.meta.dirname } },
    rules: {
      "@typescript-eslint/no-floating-promises": "error",
      "@typescript-eslint/no-misused-promises": "error",
      "@typescript-eslint/no-explicit-any": "error",
      "@typescript-eslint/switch-exhaustiveness-check": ["error", { considerDefaultExhaustiveForUnions: true }],
      "@typescript-eslint/consistent-type-imports": "error",
      "@typescript-eslint/no-unused-vars": [
        "error",
        { argsIgnorePattern: "^_", varsIgnorePattern: "^_", caughtErrors: "none" },
      ],
      // tx.query answers any; every caller names the row's shape in the declaration.
      "@typescript-eslint/no-unsafe-assignment": "off",
      "@typescript-eslint/no-unsafe-argument": "off",
      // An async method without await still turns a throw into a rejection, which is what its interface promises.
      "@typescript-eslint/require-await": "off",
      "@typescript-eslint/no-unnecessary-type-assertion": "off",
      "max-lines": ["error", { max: 300, skipBlankLines: true, skipComments: true }],
      "max-lines-per-function": ["error", { max: 60, skipBlankLines: true, skipComments: true }],
      "no-restricted-properties": [
        "error",
        { object: "process", property: "env", message: "Only src/config.ts reads the environment." },
      ],
    },
  },
  {
    files: ["clients/web/src/**/*.ts", "clients/web/src/**/*.tsx"],
    extends: [...tseslint.configs.recommendedTypeChecked],
    plugins: { "react-hooks": reactHooks },
    languageOptions: {
      parserOptions: { project: "./clients/web/tsconfig.json", tsconfigRootDir: import.meta.dirname },
    },
    rules: {
      "react-hooks/rules-of-hooks": "error",
      "react-hooks/exhaustive-deps": "error",
      "@typescript-eslint/no-floating-promises": "error",
      "@typescript-eslint/no-misused-promises": "error",
      "@typescript-eslint/no-explicit-any": "error",
      "@typescript-eslint/switch-exhaustiveness-check": ["error", { considerDefaultExhaustiveForUnions: true }],
      "@typescript-eslint/consistent-type-imports": "error",
      "@typescript-eslint/no-unsafe-assignment": "off",
      "max-lines": ["error", { max: 300, skipBlankLines: true, skipComments: true }],
      // A component is its markup, in one piece.
      "max-lines-per-function": ["error", { max: 90, skipBlankLines: true, skipComments: true }],
    },
  },
  {
    files: ["src/main.ts", "src/cli/**", "scripts/**", "ormconfig.ts", "src/embedded-postgres/guard.ts"],
    rules: { "no-restricted-properties": "off" },
  },
  { files: ["src/domain/**", "src/extensions/**", "src/cli/**", "src/server/**"], rules: serverSyntax() },
  ...Object.keys(OWNERS).map((owner) => ({ files: [owner], rules: serverSyntax(owner) })),
  // A migration is its SQL, in one piece.
  { files: ["migrations/**"], rules: { "max-lines-per-function": "off" } },
  { files: ["test/**/*.ts"], languageOptions: { parserOptions: { project: "./test/tsconfig.json" } } },
  {
    // These tests import modules of the web app, so they need the types of browsers and of Node.
    files: ["test/unit/web-shell-*.test.ts"],
    languageOptions: {
      parserOptions: { project: "./clients/web/tsconfig.test.json", tsconfigRootDir: import.meta.dirname },
    },
  },
  // One enum with a line for each value. No value is ever removed, and people look for a reason in one place.
  { files: ["src/domain/error-reason.enums.ts"], rules: { "max-lines": "off" } },
  {
    files: ["test/**/*.ts"],
    rules: {
      "max-lines-per-function": "off",
      "max-lines": ["error", { max: 620, skipBlankLines: true, skipComments: true }],
      "no-restricted-syntax": [
        "error",
        spreadOfLiteral,
        ...["Literal[value", "TemplateElement[value.raw"].map((text) => ({
          selector: `${text}=/FROM pg_(locks|stat_activity)(?![^]*(current_database|ANY \\(pg_blocking_pids))/]`,
          message:
            "This view also shows the connections of tests in other workers. Filter by current_database(), or use withLock().",
        })),
      ],
      // Answers of the API are loosely typed in tests: they say what they expect.
      "@typescript-eslint/no-explicit-any": "off",
      "@typescript-eslint/no-base-to-string": "off",
      "@typescript-eslint/unbound-method": "off",
      "@typescript-eslint/no-unsafe-enum-comparison": "off",
      "no-loss-of-precision": "off",
      "@typescript-eslint/no-unsafe-member-access": "off",
      "@typescript-eslint/no-unsafe-call": "off",
      "@typescript-eslint/no-unsafe-return": "off",
    },
  },
  {
    files: ["test/**/*.{ts,mjs,cjs}"],
    ignores: ["test/support/fast-check.ts"],
    rules: {
      "no-restricted-imports": ["error", { paths: importsWithoutSeed }],
      "no-restricted-properties": [
        "error",
        { object: "Math", property: "random", message: useSeed },
        { property: "randomInt", message: useSeed },
        { property: "configureGlobal", message: "This would remove the seed. Pass the options to fc.assert()." },
      ],
    },
  },
  {
    files: ["test/api/**"],
    rules: {
      "no-restricted-imports": [
        "error",
        {
          paths: importsWithoutSeed,
          patterns: [{ group: ["**/src/**"], message: "API tests speak to the server like any client." }],
        },
      ],
    },
  },
);
