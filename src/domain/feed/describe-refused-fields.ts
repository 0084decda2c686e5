import { assertObjectType, type GraphQLSchema } from "graphql";
import { isShareableField } from "../../platform/graphql/sharing.js";
import { adviceFor, REFUSED_FIELDS } from "./refused-fields.rules.js";

/** Says in the description of each field that live queries refuse why they do, because validation lets it pass. */
export function describeRefusedFields(schema: GraphQLSchema): void {
  const typeNames = REFUSED_FIELDS.flatMap(({ fields }) => fields).map((field) => field.split(".")[0]!);
  for (const typeName of new Set(typeNames)) {
    const type = assertObjectType(schema.getType(typeName));
    for (const field of Object.values(type.getFields())) {
      const advice = adviceFor(`${typeName}.${field.name}`, isShareableField(schema, type, field.name));
      if (advice) field.description += ` Not live in \`liveRoundTable\` or \`liveMyRoundTable\`: it ${advice}`;
    }
  }
}
