import { isDeepStrictEqual } from "node:util";
import type { Transaction } from "../../../event-log/transactions.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import type { Conference } from "../../conference/conference.entity.js";
import { FORMER_VENUE_ROWS } from "./former-venue.audit.js";
import { FormerVenue } from "./former-venue.entity.js";
import type { Venue } from "./venue.fields.js";

/** Keeps the venue of a conference if it changes. The locks of all round tables order this with ballots and the publication. */
export async function keepVenue(tx: Transaction, before: Conference, after: Venue): Promise<void> {
  if (isDeepStrictEqual(venueOf(before), venueOf(after))) return;
  const id = uuidv7();
  await tx.insert(FormerVenue, { id, conferenceId: before.id, ...venueOf(before) });
  await tx.audit(FORMER_VENUE_ROWS, { id });
}

const venueOf = ({ city, startsOn, endsOn, timeZone }: Venue): Venue => ({ city, startsOn, endsOn, timeZone });
