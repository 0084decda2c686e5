import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import {
  assertInterfaceType,
  getNamedType,
  type GraphQLNamedType,
  isEnumType,
  isInputObjectType,
  isInterfaceType,
  isIntrospectionType,
  isNonNullType,
  isObjectType,
  isSpecifiedScalarType,
  isUnionType,
  validate,
  validateSchema,
} from "graphql";
import { packageRoot } from "../../src/platform/package-root.js";
import { limitRules } from "../../src/platform/graphql/limits.js";
import { schemaText } from "../../src/server/schema-order.js";
import { contractDocument, contractOperation, contractOperations } from "../support/contract.js";
import { builtSchema, rootFields } from "../support/built-schema.js";
import { parse } from "graphql";
import { itForAll } from "../support/for-all.js";

const types = Object.values(builtSchema.getTypeMap()).filter(
  (type) => !isIntrospectionType(type) && !isSpecifiedScalarType(type),
);
const roots: readonly unknown[] = [
  builtSchema.getQueryType(),
  builtSchema.getMutationType(),
  builtSchema.getSubscriptionType(),
];
const unions = types.filter(isUnionType);
const domainErrors = types
  .filter((type) => isObjectType(type) && type.getInterfaces().some((one) => one.name === "DomainError"))
  .map((type) => type.name);

describe("the schema", () => {
  it("matches schema/schema.graphql: run `npm run schema` if this fails", () => {
    const stored = readFileSync(join(packageRoot(), "schema", "schema.graphql"), "utf8");
    expect(`# Made by \`npm run schema\`. A test fails when the code differs.\n\n${schemaText(builtSchema)}`).toBe(
      stored,
    );
  });

  it("is a valid GraphQL schema", () => {
    expect(validateSchema(builtSchema)).toEqual([]);
  });

  it("has no deprecated name", () => {
    expect(schemaText(builtSchema).match(/.*@deprecated.*/g)).toBeNull();
  });

  it("describes every type, field, argument, input field and enum value", () => {
    expect(types.flatMap(withoutDescription)).toEqual([]);
  });

  it("ends every description like a sentence", () => {
    expect(
      types
        .flatMap(descriptions)
        .filter(([, text]) => !/[.?!…]$/.test(text.trim()))
        .map(([place]) => place),
    ).toEqual([]);
  });
});

describe("events", () => {
  it("use the same type for fields with the same name, so that clients can select them together", () => {
    const events = types.filter(
      (type) => isObjectType(type) && type.getInterfaces().some((one) => one.name === "RoundTableEvent"),
    );
    const kinds = new Map<string, Set<string>>();
    for (const type of events)
      for (const field of isObjectType(type) ? Object.values(type.getFields()) : [])
        kinds.set(field.name, (kinds.get(field.name) ?? new Set()).add(String(field.type)));
    expect([...kinds].filter(([, found]) => found.size > 1)).toEqual([]);
    expect(kinds.size).toBeGreaterThan(15);
  });

  it.each([
    ["ballot", "BallotEvent"],
    ["recommendation", "RecommendationEvent"],
    ["amendment", "AmendmentEvent"],
    ["comment", "CommentEvent"],
    ["intervention", "InterventionEvent"],
  ])("with the field %s implement %s, so that one fragment serves them all", (field, name) => {
    const implementers = (of: string) => builtSchema.getPossibleTypes(assertInterfaceType(builtSchema.getType(of)));
    const withField = implementers("RoundTableEvent").filter((type) => field in type.getFields());
    expect(implementers(name).map(String).sort()).toEqual(withField.map(String).sort());
  });
});

describe("mutations", () => {
  const mutations = rootFields().filter(({ kind }) => kind === "mutation");
  const withoutInput = ["signOut"]; // ends the current session, so it needs no input

  itForAll(
    "have exactly one argument, a non-null input of their own type",
    mutations,
    ({ name }) => name,
    ({ name, field }) => {
      const expected = withoutInput.includes(name) ? [] : [`input: ${capital(name)}Input!`];
      expect(field.args.map((one) => `${one.name}: ${String(one.type)}`)).toEqual(expected);
    },
  );

  itForAll(
    "return a non-null union of their own",
    mutations.filter(({ name }) => !withoutInput.includes(name)),
    ({ name }) => name,
    ({ name, field }) => {
      expect(String(field.type)).toBe(`${capital(name)}Result!`);
      expect(isUnionType(getNamedType(field.type))).toBe(true);
    },
  );

  itForAll(
    "have unions of one success type with the same name, and domain errors",
    unions,
    ({ name }) => name,
    (union) => {
      const members = union.getTypes().map((type) => type.name);
      expect(members.filter((name) => !domainErrors.includes(name))).toEqual([
        union.name.replace(/Result$/, "Success"),
      ]);
      expect(members.length).toBeGreaterThan(1);
    },
  );
});

describe("domain errors", () => {
  const declared = declaredDomainErrors();

  it("all implement DomainError, so that clients can show unknown ones", () => {
    expect(declared.map(({ name }) => name).sort()).toEqual([...domainErrors].sort());
    expect(declared.length).toBeGreaterThan(15);
  });

  it("have unique codes", () => {
    const codes = declared.map(({ code }) => code);
    expect(codes.filter((code, index) => !/^[A-Z]+(_[A-Z]+)*$/.test(code) || codes.indexOf(code) !== index)).toEqual(
      [],
    );
  });

  it("are named like their codes", () => {
    expect(
      declared.filter(
        ({ name, code }) =>
          name !==
          code
            .split("_")
            .map((word) => word.charAt(0) + word.slice(1).toLowerCase())
            .join(""),
      ),
    ).toEqual([]);
  });

  it("are each returned by at least one mutation", () => {
    const returned = new Set(unions.flatMap((union) => union.getTypes().map((type) => type.name)));
    expect(domainErrors.filter((name) => !returned.has(name))).toEqual([]);
  });
});

describe("the operations of the contract", () => {
  it("are valid without changes", () => {
    expect(validate(builtSchema, contractDocument)).toEqual([]);
  });

  itForAll(
    "are within the limits of the server, also with the __typename fields that Apollo Client adds",
    contractOperations.map((one) => one.name!.value),
    String,
    (name) => {
      const plain = contractOperation(name);
      const withTypenames = plain
        .replace(/\{\n/g, "{\n__typename\n")
        .replace(/^((?:query|mutation|subscription)[^\n]*\n)__typename\n/, "$1");
      for (const text of [plain, withTypenames])
        expect(
          validate(builtSchema, parse(text, { maxTokens: 1000 }), limitRules(false)).map((error) => error.message),
        ).toEqual([]);
    },
  );

  it("find the other fields that the contract guarantees", () => {
    const event = builtSchema.getType("RoundTableEvent");
    expect(
      isInterfaceType(event) && Object.values(event.getFields()).map((field) => `${field.name}: ${String(field.type)}`),
    ).toEqual(expect.arrayContaining(["at: DateTime!", "cursor: String!", "seq: Int!"]));
    const success = builtSchema.getType("CastVoteSuccess");
    expect(isObjectType(success) && isNonNullType(success.getFields()["castAt"]!.type)).toBe(false);
  });
});

function capital(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** Returns the descriptions of a type and all its parts; an empty string if one is missing. */
function descriptions(type: GraphQLNamedType): [string, string][] {
  const places: [string, string | null | undefined][] = roots.includes(type) ? [] : [[type.name, type.description]];
  if (isObjectType(type) || isInterfaceType(type)) {
    for (const field of Object.values(type.getFields())) {
      places.push([`${type.name}.${field.name}`, field.description]);
      for (const one of field.args) places.push([`${type.name}.${field.name}(${one.name})`, one.description]);
    }
  }
  if (isInputObjectType(type))
    for (const field of Object.values(type.getFields())) places.push([`${type.name}.${field.name}`, field.description]);
  if (isEnumType(type))
    for (const value of type.getValues()) places.push([`${type.name}.${value.name}`, value.description]);
  return places.map(([place, text]) => [place, text ?? ""]);
}

function withoutDescription(type: GraphQLNamedType): string[] {
  return descriptions(type)
    .filter(([, text]) => text.trim() === "")
    .map(([place]) => place);
}

/** Returns the domain error classes and their codes. It reads the source, because some constructors need arguments. */
function declaredDomainErrors(): { name: string; code: string }[] {
  const source = join(packageRoot(), "src");
  const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".ts"));
  return files.flatMap((path) => {
    const classes = readFileSync(join(source, path), "utf8")
      .split(/^@domainError\(/m)
      .slice(1);
    return classes.map((text) => ({
      name: /export class (\w+)/.exec(text)?.[1] ?? "?",
      code: /override code = "([^"]*)"/.exec(text)?.[1] ?? "",
    }));
  });
}
