import type { Transactions } from "../../../event-log/transactions.js";
import { lockConference } from "../../conference/lock-conference.js";
import { type Conference, ConferenceState } from "../../conference/conference.entity.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseState } from "../../refusals.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { lockTranslations } from "../../translation/stored-translations.js";
import { MachineTranslationSwitchedEvent } from "../desk.events.js";
import { EngineFailure, concernsWholeEngine } from "../engine/engine-failure.rules.js";
import type { EngineSettings } from "../engine/engine-settings.rules.js";
import { publishIsTranslated } from "../translators.js";
import { TranslationConsent } from "./machine.entity.js";
import {
  type MachineTranslation,
  MachineTranslationProblem,
  type SetMachineTranslationInput,
} from "./machine.types.js";
import { dropJobs } from "./queue-jobs.js";

const STATUS = `
  SELECT failure, (SELECT count(*)::int FROM translation_job j JOIN round_table t ON t.id = j.round_table_id
    WHERE t.conference_id = $1 AND j.due_at IS NOT NULL) AS count
  FROM translation_consent WHERE conference_id = $1 AND destination = $2`;

/** Lets the secretariat decide whether the words of its conference go to the engine. */
export class ConsentService {
  constructor(
    private readonly transactions: Transactions,
    private readonly engine: EngineSettings | null,
  ) {}

  async status(conferenceId: string, isSecretariat: boolean): Promise<MachineTranslation> {
    const destination = this.engine?.destination ?? null;
    const [row]: { failure: EngineFailure | null; count: number }[] = await this.transactions.read((tx) =>
      tx.query(STATUS, [conferenceId, destination]),
    );
    return {
      isOn: row !== undefined,
      destination: isSecretariat ? destination : null,
      problem: row?.failure ? problemOf(row.failure) : null,
      waitingCount: isSecretariat ? (row?.count ?? 0) : null,
    };
  }

  /** Safe to repeat. Turning it off and on again also repeats the translations that have failed. */
  set(viewer: Viewer, input: SetMachineTranslationInput): Promise<Conference> {
    const destination = input.destination ?? null;
    return this.transactions.run(viewer, async (tx) => {
      const conference = await lockConference(tx, viewer, input.conferenceId, "Turning machine translation on or off");
      const conferenceId = conference.id;
      if (destination !== null) this.requireEngineAt(conference, destination);
      if (destination === ((await tx.findOneBy(TranslationConsent, { conferenceId }))?.destination ?? null))
        return conference;

      await tx.delete(TranslationConsent, { conferenceId });
      for (const { id } of await tx.find(RoundTable, { where: { conferenceId }, order: { id: "ASC" } })) {
        await lockTranslations(tx, id);
        await dropJobs(tx, id);
        await publishIsTranslated(tx, id);
      }
      if (destination !== null) await tx.insert(TranslationConsent, { conferenceId, destination });
      tx.publish(MachineTranslationSwitchedEvent, conferenceId, { destination });
      return conference;
    });
  }

  private requireEngineAt(conference: Conference, destination: string): void {
    if (conference.state === ConferenceState.CLOSED)
      refuseState("CONFERENCE_STATE", conference, "The conference is CLOSED.");
    if (!this.engine)
      refuseState("NO_TRANSLATION_ENGINE", "OFF", "The operator of the server has set no TRANSLATION_URL.");
    if (destination !== this.engine.destination)
      refuseState(
        "OTHER_TRANSLATION_ENGINE",
        "CHANGED",
        "The engine is at another address. Read `MachineTranslation.destination`, and send that.",
      );
  }
}

const OF_SETTINGS = [
  EngineFailure.TLS_FAILED,
  EngineFailure.KEY_REFUSED,
  EngineFailure.QUOTA_USED_UP,
  EngineFailure.UNKNOWN_MODEL,
  EngineFailure.WRONG_ADDRESS,
];

function problemOf(failure: EngineFailure): MachineTranslationProblem {
  if (!concernsWholeEngine(failure)) return MachineTranslationProblem.UNUSABLE_ANSWER;
  return OF_SETTINGS.includes(failure)
    ? MachineTranslationProblem.MISCONFIGURED
    : MachineTranslationProblem.UNAVAILABLE;
}
