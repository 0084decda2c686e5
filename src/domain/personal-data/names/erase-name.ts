import { In } from "typeorm";
import { type AuditedContent, ContentChanges } from "../../../event-log/audit-content.js";
import type { Transaction } from "../../../event-log/transactions.js";
import { recordStructure } from "../../audit-trail/read-imported-content.js";
import { CONFERENCE_CONTENT } from "../../conference/conference.audit.js";
import { Conference } from "../../conference/conference.entity.js";
import type { ConferenceChangeHook } from "../../conference/conference.service.js";
import { MEMBERSHIP_CONTENT } from "../../conference/delegations/delegation.audit.js";
import { holdStructure } from "../../conference/lock-conference.js";
import { Presentation, Slides } from "../../presentations/presentation.entity.js";
import { publishChange } from "../../presentations/presentation.service.js";
import { AgendaChangedEvent, ProgrammeChangedEvent } from "../../programme/programme.events.js";
import { refuseInput } from "../../refusals.js";
import { lockAllRoundTables } from "../../round-table/access.js";
import { lockTranslations } from "../../translation/stored-translations.js";
import { PersonalDataRecordKind, type RenewedHashes } from "../personal-data.entity.js";
import { type Recorder, recordSteps } from "../record-step.js";
import { findMentions, lockMentions, type Mention, SLIDES, type Sought } from "./find-mentions.js";
import { NameMentionKind } from "./name-mention.types.js";
import { writeErased } from "./write-erased.js";

export interface NameErasure extends Sought {
  readonly isKept: (mention: Mention) => boolean;
  /** What the user has named in this conference. */
  readonly keptIds: readonly string[];
  /** Runs when the conference is locked. Refuses a viewer who has left the secretariat meanwhile. */
  readonly findRecorder: (tx: Transaction) => Promise<Recorder>;
}

/** Erases a name in all typed fields of a conference. It searches before it locks, because the locks stop all votes. */
export async function eraseName(tx: Transaction, erasure: NameErasure, onChange: ConferenceChangeHook): Promise<void> {
  const { conferenceId, name } = erasure;
  const all = await findMentions(tx, erasure);
  const found = all.filter((mention) => mention.kind !== NameMentionKind.RECORD && !erasure.isKept(mention));
  if (found.length === 0) return;
  requireKnown(erasure.keptIds, all);
  await holdStructure(tx, conferenceId, "write");
  const roundTableIds = (await lockAllRoundTables(tx, conferenceId)).map(({ id }) => id).sort();
  const lock = { mode: "for_no_key_update" } as const;
  const conference = await tx.findOneOrFail(Conference, { where: { id: conferenceId }, lock });
  const recorder = await erasure.findRecorder(tx);
  for (const id of roundTableIds) await lockTranslations(tx, id);

  // The record has the hashes too, because a closed audit trail takes no more entries.
  const changes = new ContentChanges();
  const erased: Mention[] = [];
  for (const [fields, ofTable] of Map.groupBy(found, (mention) => mention.fields)) {
    const keys = ofTable.map(({ key }) => key);
    const mentions = fields === SLIDES ? ofTable : await lockMentions(tx, name, fields, keys);
    if (mentions.length === 0) continue;
    for (const [content, ids] of contentOf(conferenceId, mentions)) {
      if (!conference.isStructureAudited) await recordStructure(tx, conferenceId);
      conference.isStructureAudited = true;
      await tx.auditChange(content, ids);
      await changes.addExisting(tx, content, ids);
    }
    if (fields === SLIDES) await tx.delete(Slides, { presentationId: In(keys) });
    else await writeErased(tx, erasure, fields, mentions);
    erased.push(...mentions);
  }
  if (erased.length === 0) return;
  await record(tx, recorder, erased, changes);
  await onChange(tx, conferenceId);
  await publishProgramme(tx, roundTableIds, erased);
}

/** A wrong id would erase for good what the user meant to keep. */
function requireKnown(keptIds: readonly string[], mentions: readonly Mention[]): void {
  const known = new Set(mentions.map(({ mentionId }) => mentionId));
  if (keptIds.some((id) => !known.has(id)))
    refuseInput("VALUE_UNKNOWN", "keptMentionIds", "One of these does not have the name. Read nameMentions again.");
}

/** Returns what the audit trail has of these rows of one table. */
function contentOf(conferenceId: string, mentions: readonly Mention[]): [AuditedContent, string[]][] {
  const { kind, table, content } = mentions[0]!.fields;
  if (kind === "RULES") return [[CONFERENCE_CONTENT, [conferenceId]]];
  if (!content) return [];
  const ids = [...new Set(mentions.map(({ row }) => row[content[1]] as string))];
  const contents = table === "delegation" ? [content[0], MEMBERSHIP_CONTENT] : [content[0]];
  return contents.map((each) => [each, ids]);
}

async function record(
  tx: Transaction,
  recorder: Recorder,
  erased: readonly Mention[],
  changes: ContentChanges,
): Promise<void> {
  const { NAME_ERASED } = PersonalDataRecordKind;
  const hashes = (await changes.read(tx)).map(({ kind, id, ...hash }) => [`${kind as string} ${id as string}`, hash]);
  await recordSteps(tx, recorder, NAME_ERASED, [recorder.conferenceId], Object.fromEntries(hashes) as RenewedHashes);
  const provedIds = erased.filter(({ fields }) => fields.isProved).map(({ key }) => key);
  if (provedIds.length > 0) await recordSteps(tx, recorder, NAME_ERASED, provedIds);
}

async function publishProgramme(tx: Transaction, roundTableIds: string[], erased: readonly Mention[]): Promise<void> {
  const valuesIn = (table: string, column: string): string[] => [
    ...new Set(erased.filter(({ fields }) => fields.table === table).map(({ row }) => row[column] as string)),
  ];
  if (valuesIn("sitting", "id").length > 0) tx.publish(ProgrammeChangedEvent, roundTableIds, {});
  tx.publish(AgendaChangedEvent, valuesIn("agenda_item", "round_table_id"), {});
  const presentationIds = [
    ...valuesIn("presentation", "id"),
    ...["presentation_speaker", "slides", "poll"].flatMap((table) => valuesIn(table, "presentation_id")),
  ];
  for (const presentation of await tx.findBy(Presentation, { id: In(presentationIds) }))
    publishChange(tx, presentation);
}
