import { expect, it } from "@jest/globals";
import { AUDITED_TABLES } from "../../src/domain/audit-trail/existing-rows.js";
import { TABLES } from "../../src/verification/trail/tables.js";

// The verifier would report the older rows of a table that the first entry leaves out as forged.
it("the first entry of an audit trail counts the rows of every table that the verifier checks", () => {
  const checked = new Set(TABLES.map(({ name, recordedAs }) => recordedAs ?? name));
  expect(new Set(AUDITED_TABLES.map(({ table }) => table))).toEqual(checked);
});
