import { expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";

const server = useServer();

// Otherwise deleting a conference reads the whole table once for each deleted row to which it could refer.
it("every foreign key has an index that begins with one of its columns", async () => {
  const unindexed = await server.sql(
    `SELECT conname FROM pg_constraint WHERE contype = 'f' AND NOT EXISTS (
       SELECT FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]
       WHERE indrelid = conrelid AND indisvalid AND attnum = ANY(conkey)
         AND (indpred IS NULL OR pg_get_expr(indpred, indrelid) = format('(%I IS NOT NULL)', attname)))`,
  );
  expect(unindexed).toEqual([]);
});
