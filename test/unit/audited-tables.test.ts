import { expect, it } from "@jest/globals";
import { AUDITED_TABLES } from "../../src/domain/audit-trail/existing-rows.js";
import { TABLES } from "../../src/verification/trail/tables.js";

// If the first entry leaves out a table, the verifier reports its older rows as forged.
it("the first entry of an audit trail counts the rows of every table that the verifier checks", () => {
  const checked = new Set(TABLES.map(({ name, recordedAs }) => recordedAs ?? name));
  expect(new Set(AUDITED_TABLES.map(({ table }) => table))).toEqual(checked);
});
