import { getNamedType, type GraphQLField, type GraphQLObjectType, isLeafType, isRequiredArgument } from "graphql";
import { adviceFor } from "../../../src/domain/feed/refused-fields.rules.js";
import { builtSchema, isShareableField } from "../built-schema.js";

type Field = GraphQLField<unknown, unknown>;

export const ROUND_TABLE = builtSchema.getType("RoundTable") as GraphQLObjectType;
export const typeOf = (field: Field) => getNamedType(field.type) as GraphQLObjectType;

/** The fields of a type that `liveRoundTable` has no advice against. */
export function liveFieldsOf(type: GraphQLObjectType): Field[] {
  return Object.values(type.getFields()).filter(
    ({ name }) => !adviceFor(`${type.name}.${name}`, isShareableField(builtSchema, type, name)),
  );
}

/** The field that has all objects of a type, where the shortest way to it has only some. */
const HOMES: Record<string, string> = {
  Amendment: "Recommendation.amendments",
  AudienceQuestion: "AudienceQuestionConnection.nodes",
  Ballot: "BallotConnection.nodes",
  Delegate: "Delegation.delegates",
  Delegation: "Conference.delegations",
  Idea: "IdeaConnection.nodes",
  IdeaTopic: "Breakout.topics",
  Intervention: "SpeakersList.interventions",
  Paragraph: "RecommendationVersion.paragraphs",
  Participation: "Delegate.participation",
  Recommendation: "AgendaItem.recommendations",
  StrawPoll: "AgendaItem.strawPolls",
  Translation: "TranslationConnection.nodes",
};

/** Each type under `RoundTable`, with the one field at which all its fields are selected. */
export const homes = new Map<GraphQLObjectType, Field | null>([[ROUND_TABLE, null]]);
for (const type of homes.keys())
  for (const field of liveFieldsOf(type)) {
    const [next, name] = [typeOf(field), `${type.name}.${field.name}`];
    if (!isLeafType(next) && !homes.has(next) && (HOMES[next.name] ?? name) === name) homes.set(next, field);
  }

/** The server takes 1,000 tokens. */
const MAX_TOKENS = 900;

/** Returns selections of a round table that together have every live field, also those that are added later. */
export function everyLiveField(agendaItemId: string): string[] {
  const values: Record<string, string> = { locale: "FR", parentId: `"${agendaItemId}"` };
  const select = (type: GraphQLObjectType, fields: readonly Field[]): string[] =>
    pack(
      fields.flatMap((field) => {
        // Needs the paragraphs of one text. `Motion.division` has the same type.
        if (`${type.name}.${field.name}` === "Recommendation.division") return [];
        const given = field.args.filter((argument) => argument.name in values || isRequiredArgument(argument));
        const call =
          field.name + (given.length ? `(${given.map(({ name }) => `${name}: ${values[name]}`).join()})` : "");
        const next = typeOf(field);
        if (isLeafType(next)) return [call];
        const below = homes.get(next) === field || next.name === "TextDivision" ? liveFieldsOf(next) : briefly(next);
        return select(next, below).map((selection) => `${call} { ${selection} }`);
      }),
    );
  return select(ROUND_TABLE, liveFieldsOf(ROUND_TABLE));
}

/** Away from its home, an object is named by its id, or else shows its plain values. */
function briefly(type: GraphQLObjectType): Field[] {
  const leaves = liveFieldsOf(type).filter((field) => isLeafType(typeOf(field)));
  const names = leaves.filter(({ name }) => name === "id" || name === "displayName");
  return names.length > 0 ? names : leaves;
}

function pack(selections: readonly string[]): string[] {
  const packed: string[] = [];
  for (const selection of selections) {
    const place = packed.findIndex((other) => `${other} ${selection}`.match(/\w+|[^\s\w,]/g)!.length <= MAX_TOKENS);
    if (place === -1) packed.push(selection);
    else packed[place] += ` ${selection}`;
  }
  return packed;
}
