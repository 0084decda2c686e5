import { describe, expect, it } from "@jest/globals";
import { type GraphQLEnumType, type GraphQLObjectType, isInterfaceType } from "graphql";
import * as accreditation from "../../src/domain/accreditation/accreditation.errors.js";
import * as ballot from "../../src/domain/ballot/ballot.errors.js";
import * as conduct from "../../src/domain/round-table/second-person.errors.js";
import * as identity from "../../src/domain/identity/identity.errors.js";
import * as intake from "../../src/domain/conference-import/conference-import.errors.js";
import * as joining from "../../src/domain/joining/joining.errors.js";
import * as programme from "../../src/domain/programme/programme.errors.js";
import * as recommendation from "../../src/domain/recommendation/recommendation.errors.js";
import * as writing from "../../src/domain/recommendation/concurrent-edit.errors.js";
import * as rehearsal from "../../src/extensions/rehearsal/rehearsal.errors.js";
import * as roundTable from "../../src/domain/round-table/round-table.errors.js";
import * as speaking from "../../src/domain/speakers-list/speakers-list.errors.js";
import * as general from "../../src/platform/graphql/domain-errors.js";
import { CLOSE } from "../../src/platform/http/limits.js";
import { builtSchema } from "../support/built-schema.js";

const codeOf = (typeName: string): string => typeName.replaceAll(/(?<=.)[A-Z]/g, "_$&").toUpperCase();

const domainErrorTypes: readonly GraphQLObjectType[] = (() => {
  const domainError = builtSchema.getType("DomainError");
  if (!isInterfaceType(domainError)) throw new Error("The schema has no DomainError.");
  return builtSchema.getPossibleTypes(domainError);
})();

describe("domain errors", () => {
  it("have the name of their type as their code", () => {
    const classes = Object.entries({
      ...accreditation,
      ...ballot,
      ...conduct,
      ...identity,
      ...intake,
      ...programme,
      ...joining,
      ...recommendation,
      ...rehearsal,
      ...roundTable,
      ...speaking,
      ...writing,
      ...general,
    }).filter(
      (entry): entry is [string, new (argument: unknown) => general.DomainError] =>
        typeof entry[1] === "function" && entry[1].prototype instanceof general.DomainError,
    );
    expect(classes.map(([, type]) => new type([]).code)).toEqual(classes.map(([name]) => codeOf(name)));
    expect(classes.map(([name]) => name).sort()).toEqual(domainErrorTypes.map((type) => type.name).sort());
  });

  it("need no further reason if their code is a value of ErrorReason", () => {
    const reasons = builtSchema.getType("ErrorReason") as GraphQLEnumType;
    const others = domainErrorTypes
      .map(({ name }) => codeOf(name))
      .filter((code) => !reasons.getValue(code))
      .sort();
    expect(others).toEqual(["INVALID_INPUT", "INVALID_STATE", "JOINING_REFUSED", "NOT_ENTITLED", "RULE_SET_FORBIDS"]);
  });
});

describe("close reasons", () => {
  it("fit into a close frame", () => {
    for (const [, reason] of Object.values(CLOSE)) expect(Buffer.byteLength(reason)).toBeLessThanOrEqual(123);
  });
});
