import { describe, expect, it } from "@jest/globals";
import { readFileSync } from "node:fs";
import { join } from "node:path";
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
import * as rehearsal from "../../src/domain/rehearsal/rehearsal.errors.js";
import * as roundTable from "../../src/domain/round-table/round-table.errors.js";
import * as speaking from "../../src/domain/speakers-list/speakers-list.errors.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { ERROR_CODES } from "../../src/platform/graphql/errors.js";
import * as general from "../../src/platform/graphql/domain-errors.js";
import { CLOSE } from "../../src/platform/http/limits.js";
import { builtSchema } from "../support/built-schema.js";

const sections = readFileSync(join(packageRoot(), "docs/reference/errors.md"), "utf8").split(/^## /m);

/** Returns the rows of the table below a heading, without backticks. */
function table(heading: string): string[][] {
  const section = sections.find((one) => one.startsWith(heading))!;
  const lines = section
    .split("\n")
    .filter((line) => line.startsWith("|"))
    .slice(2);
  return lines.map((line) =>
    line
      .split("|")
      .slice(1, -1)
      .map((cell) => cell.trim().replaceAll("`", "")),
  );
}

/** The fields of every domain error. */
const common = ["code", "message", "objects", "reason"];

const domainErrorTypes: readonly GraphQLObjectType[] = (() => {
  const domainError = builtSchema.getType("DomainError");
  if (!isInterfaceType(domainError)) throw new Error("The schema has no DomainError.");
  return builtSchema.getPossibleTypes(domainError);
})();

describe("docs/reference/errors.md", () => {
  it("lists exactly the possible values of extensions.code", () => {
    expect(table("GraphQL errors").map(([code]) => code)).toEqual([...ERROR_CODES]);
  });

  it("lists exactly the domain errors of the schema with their fields, in alphabetical order", () => {
    const documented = table("Domain errors").map(([, type, , , fields]) => `${type}: ${fields}`);
    const known = domainErrorTypes.map((type) => {
      const fields = Object.values(type.getFields()).flatMap(({ name, deprecationReason }) =>
        common.includes(name) || deprecationReason ? [] : [name],
      );
      return `${type.name}: ${fields.sort().join(", ")}`;
    });
    expect(documented).toEqual(known.sort());
  });

  it("lists the correct code of each domain error", () => {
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
    const codes = classes.map(([name, type]) => `${new type([]).code} ${name}`);
    expect(codes.sort()).toEqual(table("Domain errors").map(([code, type]) => `${code} ${type}`));
    expect(classes.map(([name]) => name).sort()).toEqual(domainErrorTypes.map((type) => type.name).sort());
  });

  it("needs no further reason for errors whose code is a value of ErrorReason", () => {
    const reasons = builtSchema.getType("ErrorReason") as GraphQLEnumType;
    const others = table("Domain errors").flatMap(([code]) => (reasons.getValue(code!) ? [] : [code]));
    expect(others).toEqual(["INVALID_INPUT", "INVALID_STATE", "JOINING_REFUSED", "NOT_ENTITLED", "RULE_SET_FORBIDS"]);
  });

  it("lists exactly the close codes with their reasons", () => {
    const documented = table("Close codes of a WebSocket").map(([code, reason]) => [Number(code), reason]);
    expect(documented).toEqual(Object.values(CLOSE).map((one) => [...one]));
  });

  it("explains what to do for each code", () => {
    for (const heading of ["GraphQL errors", "Domain errors", "Close codes of a WebSocket"]) {
      for (const row of table(heading))
        expect(
          row.slice(0, 3).every((cell) => cell.length > 2) && row.at(heading === "Domain errors" ? 3 : 2)!.length > 8,
        ).toBe(true);
    }
  });
});

describe("close reasons", () => {
  it("fit into a close frame", () => {
    for (const [, reason] of Object.values(CLOSE)) expect(Buffer.byteLength(reason)).toBeLessThanOrEqual(123);
  });
});
