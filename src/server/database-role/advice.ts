/** No advice makes a restricted role the owner, because that would end the protection of the audit trail. */
import { commandLine } from "../../platform/package-root.js";
import { quote } from "../../platform/shell.js";

export const grantCommand = (role: string): string => `\`${commandLine("admin", `grant ${quote(role)}`)}\``;

export const remedy = (role: string): string => `Run ${grantCommand(role)} with the owner's DATABASE_URL.`;

/** The grant also updates the tables, so a backup that is due comes first. */
export const remedyAfterBackup = (role: string): string =>
  `With the owner's DATABASE_URL, make a backup, then run ${grantCommand(role)}.`;

export const WRONG_OWNER = "If the database has the wrong owner, create it again with `createdb --owner`.";

/** For an error of PostgreSQL, which names the object but not the role. */
export const adviceAfterRefusal = (): string =>
  `If the role is a restricted one, run ${grantCommand("ROLE")} with the owner's DATABASE_URL.`;
