/** `npm run token -- COMMAND`: creates, lists and revokes API tokens. */
import { parseArgs } from "node:util";
import {
  CommandRefused,
  conferenceNamed,
  runCommand,
  tableOf,
  UsageError,
  wholeNumber,
  withInfrastructure,
} from "./command.js";
import { readConfig } from "../src/config.js";
import { ApiTokenScope } from "../src/domain/identity/api-token.enums.js";
import { isUuid } from "../src/platform/kernel/ids.js";
import { normalizeText, textProblem } from "../src/platform/kernel/text.js";
import { commandLine } from "../src/platform/package-root.js";

const SCOPES = Object.values(ApiTokenScope);
const DAY = 86_400_000;

const USAGE = `Usage: ${commandLine("token", "COMMAND")}

  create --name NAME             prints a new API token for a program. It is shown only once
         --conference SERIES/NR  the conference that it opens, or "all" for all, also future ones
         [--scope SCOPE]...      what it may change: ${SCOPES.join(", ")}.
                                 Without a scope it can only read
         [--days N]              how long it is valid: 1 to 366 days, by default 14
  list                           lists all API tokens
  revoke ID                      revokes an API token and ends its subscriptions`;

const OPTIONS = {
  name: { type: "string" },
  conference: { type: "string" },
  scope: { type: "string", multiple: true },
  days: { type: "string" },
  help: { type: "boolean" },
} as const;

await runCommand(async () => {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  const [command, ...rest] = positionals;
  const hasOptions = Object.keys(values).length > 0;
  if (values.help || command === "help") process.stdout.write(`${USAGE}\n`);
  else if (command === "create" && rest.length === 0) await create(values);
  else if (command === "list" && rest.length === 0 && !hasOptions) await list();
  else if (command === "revoke" && rest.length === 1 && !hasOptions) await revoke(rest[0]!);
  else throw new UsageError(USAGE);
});

async function create(options: { name?: string; conference?: string; scope?: string[]; days?: string }): Promise<void> {
  const { conference, scope = [], days = "14" } = options;
  if (!options.name || !conference) throw new UsageError(`create needs --name and --conference.\n\n${USAGE}`);
  const name = normalizeText(options.name);
  const problem = textProblem(name, 100);
  if (problem) throw new UsageError(`--name: ${problem}`);
  const scopes = SCOPES.filter((one) => scope.includes(one));
  if (scopes.length < new Set(scope).size) throw new UsageError(`--scope must be one of ${SCOPES.join(", ")}.`);
  const expiresAt = new Date(Date.now() + wholeNumber("days", days, 366) * DAY);
  const { token, apiToken } = await withInfrastructure(readConfig(process.env), async ({ transactions, apiTokens }) => {
    const conferenceId = conference === "all" ? null : await conferenceNamed(transactions, conference);
    return transactions.run(null, (tx) => apiTokens.create(tx, { name, scopes, expiresAt, conferenceId }));
  });
  process.stdout.write(`${token}\n`);
  process.stderr.write(
    `API token ${apiToken.id}, valid until ${expiresAt.toISOString()}. It is shown only now; the server stores only a hash.\n`,
  );
}

async function list(): Promise<void> {
  const rows: Record<string, string>[] = await withInfrastructure(readConfig(process.env), ({ database }) =>
    database.read((tx) =>
      tx.query(`
        SELECT t.id, t.name, coalesce(s.code || '/' || c.number, 'all') AS conference,
          coalesce(nullif(array_to_string(t.scopes, ','), ''), 'read-only') AS scopes,
          CASE WHEN t.revoked_at IS NOT NULL THEN 'revoked' WHEN t.expires_at <= now() THEN 'expired'
            ELSE to_char(t.expires_at, 'YYYY-MM-DD') END AS until,
          coalesce(to_char(t.last_used_at, 'YYYY-MM-DD'), 'never') AS used
        FROM api_token t LEFT JOIN participation p ON p.api_token_id = t.id AND NOT t.is_for_all_conferences
        LEFT JOIN conference c ON c.id = p.conference_id LEFT JOIN series s ON s.id = c.series_id ORDER BY t.id`),
    ),
  );
  const columns = ["ID", "NAME", "CONFERENCE", "SCOPES", "VALID UNTIL", "LAST USED"];
  process.stdout.write(
    tableOf(
      columns,
      rows.map((row) => Object.values(row)),
    ),
  );
}

async function revoke(id: string): Promise<void> {
  if (!isUuid(id)) throw new UsageError(`revoke needs an id from \`${commandLine("token", "list")}\`.`);
  const name = await withInfrastructure(readConfig(process.env), ({ transactions, apiTokens }) =>
    transactions.run(null, async (tx) => {
      const [found]: { name: string }[] = await tx.query("SELECT name FROM api_token WHERE id = $1", [id]);
      if (!found) throw new CommandRefused(`There is no API token ${id}.`);
      await apiTokens.revoke(tx, "id", id);
      return found.name;
    }),
  );
  process.stdout.write(`The API token of ${name} no longer works.\n`);
}
