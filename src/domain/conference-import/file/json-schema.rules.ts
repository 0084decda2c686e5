import { z } from "zod";
import { ruleSet } from "../../conference/checks/rule-set-format.rules.js";
import { SHIPPED_RULE_SETS } from "../../conference/checks/shipped-rule-sets.rules.js";
import { conferenceFile, FORMAT } from "./format.rules.js";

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
  return `${JSON.stringify(z.toJSONSchema(written, { target: "draft-7", io: "input" }), null, 2)}\n`;
}
