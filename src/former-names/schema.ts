import {
  assertInputObjectType,
  assertObjectType,
  getNamedType,
  type GraphQLFieldConfigMap,
  type GraphQLInputFieldConfigMap,
  GraphQLInputObjectType,
  GraphQLInterfaceType,
  GraphQLList,
  type GraphQLNamedType,
  GraphQLNonNull,
  GraphQLObjectType,
  GraphQLSchema,
  type GraphQLType,
  GraphQLUnionType,
  isInputObjectType,
  isListType,
  isNonNullType,
  isUnionType,
} from "graphql";
import { deprecation, fieldOf } from "./deprecation.js";
import { type Field, forwardField } from "./forward-field.js";
import { withRenamedInput } from "./inputs.js";
import { previewQuery } from "./preview-query.js";
import { FORMER_FIELDS, FORMER_INTERFACES, FORMER_TYPES, type FormerType } from "./table.js";

/**
 * Returns the schema with the former types and output fields. Call it last, because they use the resolvers of the current
 * fields with everything that has been added to them. The schema that is passed in must not be used afterwards.
 */
export function withFormerNames(schema: GraphQLSchema): GraphQLSchema {
  const former = new FormerSchema(schema);
  for (const [typeName, renames] of Object.entries(FORMER_FIELDS)) {
    const type = assertObjectType(typeNamed(schema, typeName));
    for (const [name, path] of Object.entries(renames))
      type.getFields()[name] = { ...former.field(type, path), ...deprecation(path), name };
  }
  const preview = previewQuery(schema);
  schema.getQueryType()!.getFields()[preview.name] = preview;
  for (const [name, entry] of Object.entries(FORMER_INTERFACES)) former.addInterface(name, entry);
  return new GraphQLSchema({ ...schema.toConfig(), assumeValid: false });
}

/** Builds former fields and types from the current ones. */
class FormerSchema {
  /** The former types by the names of the current ones. */
  private readonly types = new Map<string, GraphQLNamedType>();

  constructor(private readonly schema: GraphQLSchema) {
    for (const [name, entry] of Object.entries(FORMER_TYPES)) this.types.set(entry.current, this.copy(name, entry));
  }

  /** Returns a field that forwards to `path`, with former types as its result and its input. */
  field(parent: GraphQLObjectType, path: string): Field {
    const field = forwardField(this.schema, parent, path);
    const args = field.args.map((argument) => ({ ...argument, type: this.formerType(argument.type) }));
    const input = args.find(({ name }) => name === "input");
    let resolve = field.resolve!;
    for (const [former, current] of Object.entries(
      (input && FORMER_TYPES[getNamedType(input.type).name]?.renamed) ?? {},
    ))
      resolve = withRenamedInput(resolve, { former, current });
    return { ...field, type: this.formerType(field.type), args, resolve };
  }

  addInterface(name: string, entry: FormerType): void {
    const type = assertObjectType(typeNamed(this.schema, entry.current));
    const interfaces = [...type.getInterfaces()];
    // Newer versions of GraphQL reject a field that is deprecated here but not in the interface that it comes from.
    const inherited = interfaces.flatMap((one) => Object.entries(one.toConfig().fields));
    const fields = { ...this.outputFields(type, entry), ...Object.fromEntries(inherited) };
    const description = `Deprecated: the former name of \`${type.name}\`, which is the \`__typename\` of these objects.`;
    (type.getInterfaces() as GraphQLInterfaceType[]).push(
      new GraphQLInterfaceType({ name, description, interfaces, fields }),
    );
  }

  private copy(name: string, entry: FormerType): GraphQLNamedType {
    const type = typeNamed(this.schema, entry.current);
    const description = `Deprecated: the former name of \`${type.name}\`.`;
    if (isInputObjectType(type))
      return new GraphQLInputObjectType({ name, description, fields: () => this.inputFields(entry) });
    if (!isUnionType(type))
      return new GraphQLObjectType({
        name,
        description,
        fields: () => this.outputFields(assertObjectType(type), entry),
      });
    return new GraphQLUnionType({
      name,
      description,
      types: () => type.getTypes().map((member) => this.formerType(member)),
      resolveType: async (...values) => {
        const member = (await type.resolveType!(...values))!;
        return this.types.get(member)?.name ?? member;
      },
    });
  }

  private outputFields(type: GraphQLObjectType, entry: FormerType): GraphQLFieldConfigMap<unknown, unknown> {
    return Object.fromEntries(
      namesOf(entry).map(([name, current]) => {
        const field = this.field(type, current);
        const args = Object.fromEntries(field.args.map((argument) => [argument.name, argument]));
        return [name, { ...field, ...deprecation(`${type.name}.${current}`), args }];
      }),
    );
  }

  /** Only the renamed fields are deprecated, because GraphQL does not allow this for required ones. */
  private inputFields(entry: FormerType): GraphQLInputFieldConfigMap {
    const fields = assertInputObjectType(this.schema.getType(entry.current)).getFields();
    return Object.fromEntries(
      namesOf(entry).map(([name, current]) => {
        const field = fieldOf(fields, entry.current, current);
        const texts = name === current ? {} : deprecation(`${entry.current}.${current}`);
        return [name, { ...field, ...texts, type: this.formerType(field.type) }];
      }),
    );
  }

  private formerType<Type extends GraphQLType>(type: Type): Type {
    if (isNonNullType(type)) return new GraphQLNonNull(this.formerType(type.ofType)) as Type;
    if (isListType(type)) return new GraphQLList(this.formerType(type.ofType)) as Type;
    return (this.types.get(type.name) as Type | undefined) ?? type;
  }
}

/** Returns the former and the current name of each field. */
function namesOf({ kept = [], renamed = {} }: FormerType): [string, string][] {
  return [...kept.map((name): [string, string] => [name, name]), ...Object.entries(renamed)];
}

function typeNamed(schema: GraphQLSchema, name: string): GraphQLNamedType {
  const type = schema.getType(name);
  if (!type) throw new Error(`The table of former names refers to the type ${name}, which does not exist.`);
  return type;
}
