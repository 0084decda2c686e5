// The build bundles these functions, because browsers cannot import a package by its name.
export { buildSchema, introspectionFromSchema } from "graphql";
