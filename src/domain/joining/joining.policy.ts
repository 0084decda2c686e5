import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import type { Context } from "../../platform/graphql/context.js";
import { participationIn } from "../conference/conference.loaders.js";

/** The code is for those who may see the room. A translator has only the desk, and after a dismissal not even that. */
export async function maySeeJoiningCode(context: Context, conferenceId: string): Promise<boolean> {
  if (context.attributes?.["roundTableId"]) return true; // all who share this execution are admitted there
  const person = await participationIn(context, conferenceId);
  if (!person) return false;
  const { id, isSecretariat, isCredentialsOfficer, apiTokenId } = person;
  return isSecretariat || isCredentialsOfficer || apiTokenId !== null || context.load(haveFunction, id);
}

/** Whether each participant is a delegate, has an appointment, or is a hall screen. */
async function haveFunction(reader: Reader, ids: readonly string[]): Promise<boolean[]> {
  const sql = `SELECT p.id FROM participation p WHERE p.id = ${anyOf("$1")}
    AND (EXISTS (SELECT FROM delegate WHERE participation_id = p.id AND withdrawn_at IS NULL)
      OR EXISTS (SELECT FROM appointment WHERE participation_id = p.id AND ended_at IS NULL)
      OR EXISTS (SELECT FROM hall_screen WHERE participation_id = p.id))`;
  const rows = await reader.read((tx) => queryPrepared<{ id: string }>(tx, "people_with_function", sql, [ids]));
  const found = new Set(rows.map(({ id }) => id));
  return ids.map((id) => found.has(id));
}
