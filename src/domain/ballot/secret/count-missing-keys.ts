import type { Reader } from "../../../platform/database/database.js";
import type { KeyStore } from "../../../platform/sealing/key-store.js";

/** Counts the open secret ballots whose keys this server lacks, also because it has no key store or another one. */
export async function countMissingKeys(database: Reader, store: KeyStore | null): Promise<number> {
  const missing = (await openBallotIds(database)).filter((id) => !store?.read(id));
  if (missing.length === 0) return 0;
  // A key exists before its ballot opens, and until after it has ended. So it is lost only if the ballot is still open now.
  return new Set(await openBallotIds(database)).intersection(new Set(missing)).size;
}

async function openBallotIds(database: Reader): Promise<string[]> {
  const rows: { id: string }[] = await database.read((tx) =>
    tx.query("SELECT b.id FROM ballot b JOIN ballot_seal s ON s.ballot_id = b.id WHERE b.closed_at IS NULL"),
  );
  return rows.map(({ id }) => id);
}
