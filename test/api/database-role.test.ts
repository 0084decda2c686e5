import { describe, expect, it } from "@jest/globals";
import { query } from "../support/embedded-servers.js";
import { useRestrictedRole } from "../support/restricted-role.js";

const role = useRestrictedRole();

describe("rotunda admin grant", () => {
  it("refuses a missing role, the owner's, and a connection that is not the owner's", async () => {
    const results = await Promise.all([
      role.grant("nobody_here"),
      role.grant(role.ownerName()),
      role.grant(role.name, role.url()),
    ]);
    expect(results).toEqual(
      [/^There is no role nobody_here/, /cannot be restricted/, /only the owner of the tables/].map((err) => ({
        code: 1,
        out: "",
        err: expect.stringMatching(err),
      })),
    );
  });

  // The role can make backups only if rights.ts knows every table and sequence.
  it("lets the role read everything, but neither change the audit trail nor disable its protection", async () => {
    await role.asOwner(`GRANT ALL ON trail_entry, trail_head, migration, deleted_conference TO ${role.quoted}`);
    const out = expect.stringContaining("It cannot change the audit trail.\nIt can make backups.");
    for (const result of await Promise.all([role.grant(), role.grant()]))
      expect(result).toEqual({ code: 0, err: "", out });
    await query(role.url(), "SELECT FROM trail_entry; DELETE FROM comment");
    for (const statement of [
      "UPDATE trail_entry SET kind = 'X'",
      "DELETE FROM trail_entry",
      "TRUNCATE trail_entry CASCADE",
      "UPDATE trail_head SET signed = 'X'",
      "DELETE FROM trail_head",
      "DELETE FROM migration",
      "INSERT INTO deleted_conference DEFAULT VALUES",
      "DROP TRIGGER trail_entry_append_only ON trail_entry",
      "ALTER TABLE trail_entry DISABLE TRIGGER ALL",
      "SET session_replication_role = replica",
    ])
      await expect(query(role.url(), statement)).rejects.toThrow(/permission denied|must be owner/);
  });
});
