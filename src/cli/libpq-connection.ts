import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ConnectionOptions, getCACertificates } from "node:tls";
import pg from "pg";

/** Parameters of a URL that libpq 15 and newer understand as they are. It rejects unknown ones, which `pg` ignores. */
const PASSED_ON = [
  "application_name",
  "channel_binding",
  "connect_timeout",
  "gssencmode",
  "keepalives",
  "keepalives_count",
  "keepalives_idle",
  "keepalives_interval",
  "options",
  "passfile",
  "sslcert",
  "sslcrl",
  "sslcrldir",
  "sslkey",
  "ssl_max_protocol_version",
  "ssl_min_protocol_version",
  "target_session_attrs",
  "tcp_user_timeout",
];

/**
 * Translates a URL for PostgreSQL's own programs, so that they reach the same database as the server and check its certificate in
 * the same way. `conninfo` does not contain the password. It can name a file in `folder`, which must be private and empty.
 */
export function libpqConnection(url: string, folder: string): { conninfo: string; password: string | undefined } {
  const client = new pg.Client({ connectionString: url }); // only reads the URL and the PG… variables
  const given = new URL(url).searchParams;
  const parameters = {
    connect_timeout: "10",
    ...Object.fromEntries([...given].filter(([name]) => PASSED_ON.includes(name))),
    host: client.host,
    port: String(client.port),
    user: client.user ?? "",
    dbname: client.database ?? "",
    ...tlsParameters(client.ssl, given, join(folder, "authorities.pem")),
  };
  const pairs = Object.entries(parameters).map(([name, value]) => `${name}='${value.replace(/['\\]/g, "\\$&")}'`);
  return { conninfo: pairs.join(" "), password: client.password };
}

/** `ssl` is what `pg` has made of `ssl`, `sslmode` and `uselibpqcompat`. The same `sslmode` means something else to libpq. */
function tlsParameters(ssl: boolean | ConnectionOptions, given: URLSearchParams, file: string): Record<string, string> {
  if (!ssl) return { sslmode: given.get("sslmode") === "disable" ? "disable" : "prefer" };
  const { rejectUnauthorized, checkServerIdentity, ca }: ConnectionOptions = typeof ssl === "object" ? ssl : {};
  // libpq checks the certificate whenever its file of authorities exists. This one does not.
  if (rejectUnauthorized === false) return { sslmode: "require", sslrootcert: file };
  // libpq has no authorities of its own, so it gets those of Node.
  writeFileSync(file, typeof ca === "string" ? ca : getCACertificates().join("\n"));
  return { sslmode: checkServerIdentity ? "verify-ca" : "verify-full", sslrootcert: file };
}
