import { assertInterfaceType, buildSchema } from "graphql";
import { CLOSE } from "../../src/platform/http/limits.js";
import { CLOSE_CODES, DOMAIN_ERRORS, REQUEST_ERRORS } from "./error-advice.js";
import { code, markdownTable, type Row } from "./markdown.js";

/** The tables of docs/reference/errors.md. */
export function errorTables(schemaText: string): Record<string, string> {
  return {
    "request errors": markdownTable(
      ["`extensions.code`", "when", "what to do", "extra fields"],
      Object.entries(REQUEST_ERRORS).map(([name, [when, remedy, fields = ""]]) => [code(name), when, remedy, fields]),
    ),
    "domain errors": markdownTable(["`code`", "type", "when", "what to do", "extra fields"], domainErrors(schemaText)),
    "close codes": markdownTable(
      ["code", "reason", "cause and remedy"],
      Object.entries(CLOSE).map(([key, [number, reason]]) => [
        String(number),
        reason,
        CLOSE_CODES[key as keyof typeof CLOSE],
      ]),
    ),
  };
}

function domainErrors(schemaText: string): Row[] {
  const schema = buildSchema(schemaText);
  const common = assertInterfaceType(schema.getType("DomainError"));
  const types = schema.getPossibleTypes(common).toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return types.map((type) => {
    const advice = DOMAIN_ERRORS[type.name];
    if (!advice) throw new Error(`Say in scripts/docs/error-advice.ts what to do after ${type.name}.`);
    const fields = Object.values(type.getFields()).filter(({ name }) => !(name in common.getFields()));
    // A test checks that each error has this code.
    const errorCode = type.name.replaceAll(/(?<=.)[A-Z]/g, "_$&").toUpperCase();
    return [
      code(errorCode),
      type.name,
      type.description ?? "",
      advice,
      fields
        .map(({ name }) => code(name))
        .sort()
        .join(", "),
    ];
  });
}
