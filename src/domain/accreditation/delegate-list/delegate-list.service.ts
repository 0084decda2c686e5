import type { Database } from "../../../platform/database/database.js";
import { requireId } from "../../../platform/graphql/input.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseInput } from "../../refusals.js";
import { requireSecretariat } from "../delegation-access.js";
import { rostersOf } from "../delegation-rosters.js";
import { MOST_ROWS } from "../enrolment.rules.js";
import { readDelegateList } from "./delegate-list.rules.js";
import { DelegateList, type ReadDelegateListInput } from "./delegate-list.types.js";

/** Reads lists of delegates from files. Changes nothing. */
export class DelegateListService {
  constructor(private readonly database: Database) {}

  async read(viewer: Viewer, input: ReadDelegateListInput): Promise<DelegateList> {
    const id = requireId(input.conferenceId);
    const delegations = await this.database.read(async (tx) => {
      await requireSecretariat(tx, viewer, id);
      return rostersOf(tx, id);
    });
    const reading = readDelegateList(input.file, delegations, {
      columns: new Map(input.columns.map(({ column, content }) => [column, content])),
      functions: new Map(input.functions.map((answer) => [answer.text, answer.function ?? null])),
      countries: new Map(input.countries.map(({ text, country }) => [text, country ?? null])),
      countryFromAbove: input.countryFromAbove ?? null,
    });
    if (typeof reading === "string") return refuseInput("VALUE_INVALID", "file", reading);
    const count = reading.people?.people.length ?? 0;
    if (count > MOST_ROWS)
      refuseInput(
        "VALUE_OUT_OF_RANGE",
        "file",
        `The list has ${count} people. Divide it into lists of up to ${MOST_ROWS}.`,
      );
    return new DelegateList(reading);
  }
}
