import {
  type JsonSchema,
  jsonSchemaText,
  keysOf,
  valuesAt,
} from "../../src/domain/conference-import/file/json-schema.rules.js";
import { KEY_DESCRIPTIONS } from "../../src/domain/conference-import/file/key-descriptions.rules.js";
import { LANGUAGES } from "../../src/domain/conference/countries/country-names.rules.js";
import { code, markdownTable, type Row } from "./markdown.js";

/** The objects that have a table of their own. Others are listed in the table of the object around them. */
const PATHS = Object.keys(KEY_DESCRIPTIONS);
/** The page explains these once, instead of in each table. */
const EXPLAINED = ["titles", "delegations.delegates.roles.role", "delegations.delegates.roles.roundTable"];
/** A longer list, such as that of all countries, is left to the description. */
const MOST_CHOICES = 12;

/** The tables of docs/reference/conference-file.md. */
export function fileTables(): Record<string, string> {
  const schema = JSON.parse(jsonSchemaText()) as JsonSchema;
  const tableAt = (path: string): string =>
    markdownTable(["key", "value", "meaning"], rowsOf(valuesAt(schema, path)[0]!, path, ""));
  return Object.fromEntries(PATHS.map((path) => [path || "top level", tableAt(path)]));
}

function rowsOf(object: JsonSchema, path: string, prefix: string): Row[] {
  const keys = keysOf(object);
  const alternativeCount = ((object.items as JsonSchema | undefined) ?? object).oneOf?.length ?? 1;
  return [...new Set(keys.map(([key]) => key))].flatMap((key): Row[] => {
    const own = path ? `${path}.${key}` : key;
    if (EXPLAINED.includes(key) || EXPLAINED.includes(own)) return [];
    const forms = keys.filter(([other]) => other === key);
    const [, value] = forms[0]!;
    const isRequired = forms.filter(([, , isRequired]) => isRequired).length === alternativeCount;
    const name = isRequired ? `**${code(prefix + key)}**` : code(prefix + key);
    const words = forms.map(([, form]) => valueOf(form)).join(", ");
    const hasTable = PATHS.includes(own) || PATHS.includes(`${path}.*`);
    const inner =
      hasTable || isByLanguage(value) ? [] : rowsOf(value, own, `${prefix}${key}${value.items ? "[]" : ""}.`);
    if (words === "object" && !value.description && inner.length > 0 && isRequired) return inner;
    return [[name + defaultOf(value), words, value.description ?? ""], ...inner];
  });
}

/** An empty list or text is no default worth naming. */
function defaultOf({ default: value }: JsonSchema): string {
  return value === undefined || value === "" || typeof value === "object"
    ? ""
    : ` (${code(JSON.stringify(value).replaceAll('"', ""))})`;
}

function valueOf(schema: JsonSchema): string {
  const { anyOf, oneOf, type, format, items, minItems, maxItems, minimum, maximum, maxLength } = schema;
  const choices = schema.const === undefined ? schema.enum : [schema.const];
  if (anyOf ?? oneOf) return [...new Set((anyOf ?? oneOf)!.map(valueOf))].join(", or ");
  if (choices && choices.length <= MOST_CHOICES) return choices.map((choice) => code(String(choice))).join(", ");
  if (type === "array") {
    const entry = valueOf(items as JsonSchema);
    const list = `list of ${minItems ? `${minItems} to` : "up to"} ${numberOf(maxItems)}`;
    return ["object", "text"].includes(entry) ? list : `${list}: ${entry}`;
  }
  if (isByLanguage(schema)) return `${valueOf(keysOf(schema)[0]![1])} by language`;
  if (schema.propertyNames)
    return `${valueOf(schema.additionalProperties as JsonSchema)} for ${valueOf(schema.propertyNames as JsonSchema)}`;
  if (type === "integer") return `${numberOf(minimum)} to ${numberOf(maximum)}`;
  if (type === "string")
    return format ? (format === "date" ? "date" : "time") : maxLength ? `text (${numberOf(maxLength)})` : "text";
  return type === "null" ? code("null") : String(type);
}

function isByLanguage(schema: JsonSchema): boolean {
  return (
    keysOf(schema)
      .map(([key]) => key)
      .sort()
      .join() === [...LANGUAGES].sort().join()
  );
}

function numberOf(value: number | undefined): string {
  if (value === undefined) throw new Error("Each number and each list of a conference file needs its limits.");
  return value.toLocaleString("en");
}
