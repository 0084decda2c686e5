/** `rotunda token`: creates, lists and revokes API tokens. */
import { readConfig } from "../config.js";
import { ApiTokenScope } from "../domain/identity/api-token.enums.js";
import { normalizeText, textProblem } from "../platform/kernel/text.js";
import { CommandRefused, conferenceNamed, tableOf, UsageError, withInfrastructure } from "./command.js";
import { readDatabase } from "./read-database.js";

const DAY = 86_400_000;

interface TokenOptions {
  readonly name: string;
  readonly conference: string;
  readonly scope?: readonly string[];
  readonly days: number;
}

export async function createToken(options: TokenOptions): Promise<void> {
  const { conference, scope = [], days } = options;
  const name = normalizeText(options.name);
  const problem = textProblem(name, 100);
  if (problem) throw new UsageError(`--name: ${problem}`);
  const scopes = Object.values(ApiTokenScope).filter((one) => scope.includes(one));
  const expiresAt = new Date(Date.now() + days * DAY);
  const { token, apiToken } = await withInfrastructure(readConfig(process.env), async ({ transactions, apiTokens }) => {
    const conferenceId = conference === "all" ? null : await conferenceNamed(transactions, conference);
    return transactions.run(null, (tx) => apiTokens.create(tx, { name, scopes, expiresAt, conferenceId }));
  });
  process.stdout.write(`${token}\n`);
  process.stderr.write(
    `API token ${apiToken.id}, valid until ${expiresAt.toISOString()}. It is shown only now; the server stores only a hash.\n`,
  );
}

export async function listTokens(): Promise<void> {
  const rows: Record<string, string>[] = await readDatabase(readConfig(process.env), (tx) =>
    tx.query(`
        SELECT t.id, t.name, coalesce(s.code || '/' || c.number, 'all') AS conference,
          coalesce(nullif(array_to_string(t.scopes, ','), ''), 'read-only') AS scopes,
          CASE WHEN t.revoked_at IS NOT NULL THEN 'revoked' WHEN t.expires_at <= now() THEN 'expired'
            ELSE to_char(t.expires_at, 'YYYY-MM-DD') END AS until,
          coalesce(to_char(t.last_used_at, 'YYYY-MM-DD'), 'never') AS used
        FROM api_token t LEFT JOIN participation p ON p.api_token_id = t.id AND NOT t.is_for_all_conferences
        LEFT JOIN conference c ON c.id = p.conference_id LEFT JOIN series s ON s.id = c.series_id ORDER BY t.id`),
  );
  const columns = ["ID", "NAME", "CONFERENCE", "SCOPES", "VALID UNTIL", "LAST USED"];
  process.stdout.write(
    tableOf(
      columns,
      rows.map((row) => Object.values(row)),
    ),
  );
}

export async function revokeToken(id: string): Promise<void> {
  const name = await withInfrastructure(readConfig(process.env), ({ transactions, apiTokens }) =>
    transactions.run(null, async (tx) => {
      const [found]: { name: string }[] = await tx.query("SELECT name FROM api_token WHERE id = $1", [id]);
      if (!found) throw new CommandRefused(`There is no API token ${id}.`);
      await apiTokens.revoke(tx, "id", [id]);
      return found.name;
    }),
  );
  process.stdout.write(`The API token of ${name} no longer works.\n`);
}
