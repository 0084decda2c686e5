/** `rotunda recount`: counts all ballots again from their rows. */
import type { EntityManager } from "typeorm";
import { readConfig } from "../config.js";
import { type BallotRecount, type Recount, recountConference } from "../verification/recount/recount.js";
import { CommandRefused, say, tableOf } from "./command.js";
import { readDatabase } from "./read-database.js";

interface Edition {
  readonly id: string;
  readonly name: string;
  readonly title: string;
}

export async function recount(which: string | undefined): Promise<void> {
  const counted = await readDatabase(readConfig(process.env), async (tx) => {
    const editions = await editionsOf(tx, which);
    const query = (sql: string, parameters: readonly unknown[]): Promise<unknown[]> => tx.query(sql, [...parameters]);
    const results: { edition: Edition; recount: Recount }[] = [];
    for (const edition of editions) results.push({ edition, recount: await recountConference(query, edition.id) });
    return results;
  });
  if (counted.length === 0) throw new CommandRefused(`There is no conference${which ? ` ${which}` : ""}.`);
  for (const { edition, recount } of counted) show(edition, recount);
  conclude(counted.map(({ recount }) => recount));
}

async function editionsOf(tx: Pick<EntityManager, "query">, which: string | undefined): Promise<Edition[]> {
  return tx.query(
    `SELECT c.id, s.code || '/' || c.number AS name, c.title FROM conference c JOIN series s ON s.id = c.series_id
     WHERE $1::text IS NULL OR c.id::text = lower($1) OR s.code || '/' || c.number = $1 ORDER BY s.code, c.number`,
    [which ?? null],
  );
}

function show({ name, title }: Edition, { perBallot, findings, notes }: Recount): void {
  say(`${name}, ${title}`);
  if (perBallot.length === 0) return say("\nNo ballot was closed.\n");
  const columns = ["", "TEXT", "OUTCOME", "FOR", "AGAINST", "ABSTAIN", "OBJECT", "PRESENT", "QUORUM", "BALLOT"];
  say(`\n${tableOf(columns, perBallot.map(lineOf))}`);
  for (const { ballotId, check, expected, found } of findings)
    say(`${ballotId} ${check}: the rows give ${expected}, but ${found} is stored.`);
  for (const { ballotId, text } of notes) say(`${ballotId} note: ${text}`);
  for (const { ballotId, check, expected, found } of perBallot.flatMap((ballot) => ballot.timeDifferences))
    say(`${ballotId} note: The clock may explain this in ${check}: the rows give ${expected}, but ${found} is stored.`);
  if (findings.length + notes.length > 0) say("");
}

function lineOf(ballot: BallotRecount): string[] {
  const { symbol, agrees, ballotId } = ballot;
  const numbers = [ballot.for, ballot.against, ballot.abstain, ballot.objections, ballot.present, ballot.quorum];
  return [
    agrees ? "agrees" : "DIFFERS",
    symbol,
    outcomeOf(ballot),
    ...numbers.map((number) => (number === null ? "withheld" : String(number))),
    ballotId,
  ];
}

/** ADOPTED and NOT_ADOPTED beside the symbol of a text always mean a decision on it or on an amendment. */
function outcomeOf({ outcome, motion, objections }: BallotRecount): string {
  if (outcome === null) return "none";
  if (motion === null) return outcome === "NOT_ADOPTED" && objections > 0 ? "NO_CONSENSUS" : outcome;
  const [yes, no] = motion === "NO_ACTION" ? ["CARRIED", "DEFEATED"] : ["RETAINED", "NOT_RETAINED"];
  if (outcome === "NOT_ADOPTED") return `${motion}:${objections > 0 ? "NO_CONSENSUS" : no}`;
  return `${motion}:${outcome === "ADOPTED" ? yes : outcome}`;
}

function conclude(recounts: readonly Recount[]): void {
  const ballots = recounts.flatMap((recount) => recount.perBallot);
  const wrong = ballots.filter((ballot) => !ballot.agrees).length;
  const counted = `${ballots.length} ${ballots.length === 1 ? "ballot" : "ballots"}`;
  const where = `${recounts.length} ${recounts.length === 1 ? "conference" : "conferences"}`;
  const uncertain = ballots.filter((ballot) => ballot.timeDifferences.length > 0).length;
  const limits = uncertain > 0 ? ` Ballots whose times could not be confirmed: ${uncertain}; see the notes above.` : "";
  if (wrong === 0) return say(`Recounted ${counted} of ${where}: every decision matches its rows.${limits}`);
  say(`Recounted ${counted} of ${where}: ${wrong} ${wrong === 1 ? "does" : "do"} not match the rows.`);
  process.exitCode = 1;
}
