import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { InvalidInput, NotFound } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import { keptTranslations } from "../../platform/graphql/translations.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference, ConferenceState } from "../conference/conference.entity.js";
import { lockConference } from "../conference/lock-conference.js";
import { ErrorReason } from "../error-reason.enums.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { notifyAboutSittings } from "../notices/notify.js";
import { refuseInput, refuseState } from "../refusals.js";
import { requireVersion } from "../require-seen.js";
import { RoundTable, RoundTableKind } from "../round-table/round-table.entity.js";
import { clashesIn } from "./clashes.js";
import { canBeAccepted, type Clash } from "./clashes.rules.js";
import { SittingsClash } from "./programme.errors.js";
import { ProgrammeChangedEvent } from "./programme.events.js";
import { MAXIMUM_SITTINGS, MAXIMUM_TABLES, type ChangeProgrammeInput, type SittingInput } from "./programme.inputs.js";
import { Sitting, SittingKind } from "./sitting.entity.js";

export interface ChangedProgramme {
  readonly conference: Conference;
  readonly sittings: readonly Sitting[];
  /** The clashes of the changed sittings. */
  readonly clashes: readonly Clash<Sitting>[];
}

/** The programme of a conference: its sittings with their times and rooms. */
export class ProgrammeService {
  /** `onChange` adapts what depends on the programme of a conference, in the same transaction. */
  constructor(
    private readonly transactions: Transactions,
    private readonly onChange: (tx: EntityManager, conferenceId: string) => Promise<void>,
  ) {}

  /**
   * Creates and changes any number of sittings at once, so that two can swap their rooms. With `dryRun`, saves nothing and
   * returns what would happen, with all clashes.
   */
  change(viewer: Viewer, input: ChangeProgrammeInput): Promise<ChangedProgramme> {
    const { dryRun } = input;
    const work = async (tx: Transaction): Promise<ChangedProgramme> => {
      const changed = await changeProgramme(tx, viewer, input);
      await this.onChange(tx, changed.conference.id);
      return changed;
    };
    return dryRun ? this.transactions.dryRun(viewer, work) : this.transactions.run(viewer, work);
  }
}

async function changeProgramme(
  tx: Transaction,
  viewer: Viewer,
  input: ChangeProgrammeInput,
): Promise<ChangedProgramme> {
  const conference = await lockConference(tx, viewer, input.conferenceId, "Changing the programme");
  requireNotClosed(conference);
  const { id: conferenceId, programmeVersion } = conference;
  requireVersion(input.expectedVersion, programmeVersion);
  const before = new Map((await tx.findBy(Sitting, { conferenceId })).map((sitting) => [sitting.id, sitting]));
  const sittings = await readRequests(tx, conferenceId, before, input.sittings);
  await tx.upsert(Sitting, sittings, ["id"]);
  const changedIds = new Set(sittings.map(({ id }) => id));
  const clashes = (await clashesIn(tx, conferenceId)).filter((one) =>
    one.sittings.some(({ id }) => changedIds.has(id)),
  );
  if (!input.dryRun && clashes.some((clash) => !input.acceptClashes || !canBeAccepted(clash)))
    refuse(new SittingsClash(clashes));
  await tx.update(Conference, { id: conferenceId }, { programmeVersion: programmeVersion + 1 });
  const movedIds = sittings.filter((sitting) => isMoved(before.get(sitting.id), sitting)).map(({ id }) => id);
  if (!input.dryRun) await notifyAboutSittings(tx, conferenceId, movedIds, tx.actorId);
  await publishChange(tx, conferenceId, sittings);
  return { conference: { ...conference, programmeVersion: programmeVersion + 1 }, sittings, clashes };
}

/** Whether people have to come at another time, to another room, not at all, or after all. */
function isMoved(before: Sitting | undefined, after: Sitting): boolean {
  const planOf = ({ isCancelled, startsAt, endsAt, room }: Sitting): string =>
    JSON.stringify(isCancelled || [startsAt, endsAt, room]);
  return before !== undefined && planOf(before) !== planOf(after);
}

/** Cancels the sittings of a round table that is being cancelled. */
export async function cancelSittingsOf(tx: Transaction, roundTableId: string): Promise<void> {
  const { conferenceId } = await tx.findOneByOrFail(RoundTable, { id: roundTableId });
  // The new version refuses changes that began before this one, which would hold the sittings again. It comes first, because
  // `changeProgramme` also locks the conference before its sittings.
  await tx.increment(Conference, { id: conferenceId }, "programmeVersion", 1);
  const [cancelled]: [{ id: string }[], number] = await tx.query(
    "UPDATE sitting SET is_cancelled = true, changes = changes + 1 WHERE round_table_id = $1 AND NOT is_cancelled RETURNING id",
    [roundTableId],
  );
  const cancelledIds = cancelled.map(({ id }) => id);
  await notifyAboutSittings(tx, conferenceId, cancelledIds, tx.actorId);
  await publishChange(tx, conferenceId, [{ roundTableId }]);
}

/** Takes back the cancellation of sittings of a round table that was reopened. Its conference must be locked. */
export async function restoreSittings(
  tx: Transaction,
  { id: roundTableId, conferenceId }: RoundTable,
  given: readonly string[],
): Promise<void> {
  const own = await tx.findBy(Sitting, { roundTableId });
  const named = given.map(requireId).map((id) => own.find((sitting) => sitting.id === id) ?? refuse(new NotFound()));
  const ids = [...new Set(named.flatMap(({ id, isCancelled }) => (isCancelled ? id : [])))];
  if (ids.length === 0) return;
  await tx.increment(Conference, { id: conferenceId }, "programmeVersion", 1);
  await tx.query("UPDATE sitting SET is_cancelled = false, changes = changes + 1 WHERE id = ANY($1)", [ids]);
  const clash = (await clashesIn(tx, conferenceId)).find(
    (found) => !canBeAccepted(found) && found.sittings.some(({ id }) => ids.includes(id)),
  );
  if (clash) {
    const message = "Two sittings would need the same meeting room or round table at once. Leave one out, or move it.";
    refuse(invalid("VALUES_CONFLICT", "restoreSittingIds", message), clash.sittings);
  }
  await notifyAboutSittings(tx, conferenceId, ids, tx.actorId);
  await publishChange(tx, conferenceId, [{ roundTableId }]);
}

/** Gives the sittings of a locked conference other times, and returns how many have moved. */
export async function moveSittings(
  tx: Transaction,
  conferenceId: string,
  move: (time: Date, sitting: Sitting) => Date,
): Promise<number> {
  const moved = (await tx.findBy(Sitting, { conferenceId })).flatMap((sitting) => {
    if (!sitting.startsAt) return [];
    const startsAt = move(sitting.startsAt, sitting);
    let endsAt = sitting.endsAt && move(sitting.endsAt, sitting);
    // A time that the clocks skip can put the end before the start.
    if (endsAt && endsAt <= startsAt) endsAt = new Date(+startsAt + +sitting.endsAt! - +sitting.startsAt);
    if (+startsAt === +sitting.startsAt && Number(endsAt) === Number(sitting.endsAt)) return [];
    return { ...sitting, startsAt, endsAt, changes: sitting.changes + 1 };
  });
  if (moved.length === 0) return 0;
  await tx.upsert(Sitting, moved, ["id"]);
  await tx.increment(Conference, { id: conferenceId }, "programmeVersion", 1);
  const announcedIds = moved.flatMap(({ id, isCancelled }) => (isCancelled ? [] : id));
  await notifyAboutSittings(tx, conferenceId, announcedIds, tx.actorId);
  await publishChange(tx, conferenceId, moved);
  return announcedIds.length;
}

function requireNotClosed({ id, state }: Conference): void {
  if (state === ConferenceState.CLOSED)
    refuseState("CONFERENCE_STATE", state, "The conference is CLOSED. Its programme cannot change.", [{ id }]);
}

/** Returns the sittings as they are after the change. Throws a domain error if one is not possible. */
async function readRequests(
  tx: EntityManager,
  conferenceId: string,
  before: ReadonlyMap<string, Sitting>,
  requests: readonly SittingInput[],
): Promise<Sitting[]> {
  const ids = requests.flatMap(({ id }) => (id == null ? [] : [requireId(id)]));
  requireDistinct("sittings", ids, "Name each sitting only once.");
  const total = before.size + requests.length - ids.length;
  if (requests.length === 0 || total > MAXIMUM_SITTINGS)
    refuseInput(
      "VALUE_OUT_OF_RANGE",
      "sittings",
      `Send at least one sitting. A conference has at most ${MAXIMUM_SITTINGS}.`,
    );
  const roundTables = new Set((await tx.findBy(RoundTable, { conferenceId })).map(({ id }) => id));
  return requests.map((request) => {
    const earlier = request.id == null ? null : (before.get(requireId(request.id)) ?? refuse(new NotFound()));
    const sitting = toSitting(conferenceId, request, earlier);
    if (sitting.roundTableId !== null && !roundTables.has(sitting.roundTableId)) refuse(new NotFound());
    return sitting;
  });
}

/** A field that the request leaves out keeps its value, and null removes it. */
function toSitting(conferenceId: string, request: SittingInput, earlier: Sitting | null): Sitting {
  const { roundTableId = earlier?.roundTableId, title = earlier?.title, room = earlier?.room } = request;
  const { startsAt = earlier?.startsAt, endsAt = earlier?.endsAt, interpretation = earlier?.interpretation } = request;
  const sitting = Object.assign(new Sitting(), {
    id: earlier?.id ?? uuidv7(),
    conferenceId,
    roundTableId: roundTableId == null ? null : requireId(roundTableId),
    kind: request.kind ?? earlier?.kind ?? SittingKind.MEETING,
    title: title == null ? null : requireText("title", title, 300),
    titleTranslations: keptTranslations(request.titleTranslations, title == null ? null : earlier),
    room: room == null ? null : requireText("room", room, 100),
    startsAt: startsAt ?? null,
    endsAt: endsAt ?? null,
    interpretation: [...new Set(interpretation)],
    isCancelled: request.isCancelled ?? earlier?.isCancelled ?? false,
    bilateralTables: request.bilateralTables ?? earlier?.bilateralTables ?? 0,
    changes: earlier ? earlier.changes + 1 : 0,
  } satisfies Sitting);
  if (earlier && earlier.roundTableId !== sitting.roundTableId)
    refuse(
      invalid("VALUES_CONFLICT", "roundTableId", "A sitting stays with its round table. Cancel it and add another."),
    );
  requireConsistent(sitting);
  return sitting;
}

/** Throws `InvalidInput` if values of a sitting exclude each other. */
function requireConsistent({ roundTableId, kind, title, startsAt, endsAt, bilateralTables }: Sitting): void {
  for (const [field, time] of Object.entries({ startsAt, endsAt }))
    if (time && !(time.getTime() > 0 && time.getUTCFullYear() < 10_000))
      refuse(invalid("VALUE_INVALID", field, `${field} is not a valid time.`));
  if (roundTableId != null && kind !== SittingKind.MEETING)
    refuse(invalid("VALUES_CONFLICT", "kind", "A sitting of a round table must be a MEETING."));
  if (roundTableId == null && title == null)
    refuse(invalid("VALUE_MISSING", "title", "A sitting without a round table needs a title."));
  if (endsAt && (!startsAt || endsAt <= startsAt))
    refuse(invalid("VALUE_OUT_OF_RANGE", "endsAt", "endsAt must be later than startsAt."));
  if (bilateralTables < 0 || bilateralTables > MAXIMUM_TABLES)
    refuse(invalid("VALUE_OUT_OF_RANGE", "bilateralTables", `Send 0 to ${MAXIMUM_TABLES} tables.`));
  if (roundTableId != null && bilateralTables > 0)
    refuse(invalid("VALUES_CONFLICT", "bilateralTables", "A sitting of a round table has no bilateral meetings."));
}

const invalid = (reason: ErrorReason, field: string, message: string): InvalidInput =>
  new InvalidInput(ErrorReason[reason], field, message);

/**
 * Publishes one event at each round table that the change concerns. So nobody learns when and where other round tables
 * meet. The plenary and sittings without a round table concern everybody, wherever they are now.
 */
async function publishChange(
  tx: Transaction,
  conferenceId: string,
  sittings: readonly Pick<Sitting, "roundTableId">[],
): Promise<void> {
  const changed = new Set(sittings.map(({ roundTableId }) => roundTableId));
  const roundTables = await tx.findBy(RoundTable, { conferenceId });
  const isForAll =
    changed.has(null) || roundTables.some(({ id, kind }) => kind === RoundTableKind.PLENARY && changed.has(id));
  const concerned = roundTables.filter(({ id }) => isForAll || changed.has(id));
  tx.publish(
    ProgrammeChangedEvent,
    concerned.map(({ id }) => id),
    {},
  );
}
