import { z } from "zod";
import { ruleSet } from "../../conference/checks/rule-set-format.rules.js";
import { SHIPPED_RULE_SETS } from "../../conference/checks/shipped-rule-sets.rules.js";
import { conferenceFile, FORMAT } from "./format.rules.js";
import { KEY_DESCRIPTIONS } from "./key-descriptions.rules.js";

/** The name of the file in schema/, and its address on a server. */
export const JSON_SCHEMA_FILE = "conference-file.schema.json";

/** Returns the JSON Schema of a conference file, in draft 7, which editors know best. */
export function jsonSchemaText(): string {
  const written = conferenceFile
    .extend({ ruleSet: z.exactOptional(z.union([z.enum(Object.keys(SHIPPED_RULE_SETS)), ruleSet])) })
    .meta({
      title: `Conference file (${FORMAT})`,
      description:
        "Made by `npm run schema`. It checks single values. Only an import checks the rules that concern several, such as refs.",
    });
  // A copy, because zod uses one object for all keys of the same format, and each needs its own description.
  const schema = JSON.parse(JSON.stringify(z.toJSONSchema(written, { target: "draft-7", io: "input" }))) as JsonSchema;
  for (const [path, descriptions] of Object.entries(KEY_DESCRIPTIONS))
    for (const [key, description] of Object.entries(descriptions))
      for (const value of valuesAt(schema, `${path}.${key}`)) value.description = description;
  return `${JSON.stringify(schema, null, 2)}\n`;
}

export type JsonSchema = z.core.JSONSchema.JSONSchema;

/** Returns the schemas at a path such as `staff.roles.role`, which passes through lists. `*` stands for all keys. */
export function valuesAt(schema: JsonSchema, path: string): JsonSchema[] {
  let values = [schema];
  for (const step of path.split(".").filter(Boolean))
    values = values.flatMap(keysOf).flatMap(([key, value]) => (step === key || step === "*" ? [value] : []));
  if (values.length === 0) throw new Error(`A conference file has no key ${path}.`);
  return values;
}

/** Returns the keys of an object, of the entries of a list, or of all alternatives. */
export function keysOf(schema: JsonSchema): [key: string, value: JsonSchema, isRequired: boolean][] {
  const inner = schema.anyOf ?? schema.oneOf ?? (schema.items && [schema.items as JsonSchema]);
  if (inner) return inner.flatMap(keysOf);
  return Object.entries(schema.properties ?? {}).map(([key, value]) => [
    key,
    value as JsonSchema,
    schema.required?.includes(key) ?? false,
  ]);
}
