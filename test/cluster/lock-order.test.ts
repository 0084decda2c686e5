// Covers: schema/schema.graphql domain/structure/ domain/personal-data/ domain/accreditation/ domain/split/
// Covers: domain/conference/ domain/round-table/access.ts domain/joining/ extensions/mail/ clients/playground/inputs.mjs
// Covers: domain/round-table/sitting.service.ts
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { slotAt } from "../support/bilaterals.js";
import { postIdea } from "../support/breakout.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { TestProvider } from "../support/identity-provider.js";
import { STEPS, type Step } from "../support/live-round-table/every-mutation.js";
import { Player } from "../support/live-round-table/player.js";
import { startRoundTable } from "../support/joining.js";
import { LOG_LOCKS } from "../support/log-locks.mjs";
import { rootFields } from "../support/published-schema.js";
import { withRoundTableLocked } from "../support/round-table-lock.js";
import { rulesWith } from "../support/rules.js";
import { openServer, type OpenServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { bringBack, openMeeting, split } from "../support/split.js";
import { change, idsByCode, outcomeOf, read } from "../support/structure.js";
import { WEBHOOKS_ON } from "../support/webhooks.js";

const [smtp, provider] = [new TestSmtpServer(), new TestProvider("https://rotunda.example.org/")];
let server: OpenServer;
beforeAll(async () => {
  await smtp.start();
  const services = { ...smtp.environment(), ...(await provider.start()), ...WEBHOOKS_ON };
  server = await openServer({ ...services, NODE_OPTIONS: LOG_LOCKS, LOG_LEVEL: "debug" }); // the level that logs deadlocks
});
afterAll(async () => {
  await server?.close();
  await smtp.stop();
  provider.close();
});

const names = (text: string): string[] => text.trim().split(/\s+/);
const each = (text: string): Step[] => names(text).map((name) => ({ name }));

/** The mutations that `STEPS` leaves out, by the step after whose first use they are possible. */
const furtherSteps = (): Record<string, Step[]> => ({
  changeProgramme: [
    { name: "changeProgramme", input: { sittings: [slotAt(9, 2)], acceptClashes: true } },
    { name: "requestBilateralMeeting", by: "zm" },
    { name: "answerBilateralRequest", by: "ng", input: { delegationId: "<otherDelegationId>" } },
    ...each("arrangeBilateralMeetings"),
    { name: "withdrawBilateralRequest", by: "zm" },
  ],
  addStaff: [
    ...each(`setExternalId assignTranslator linkIdentities unlinkIdentity issueAccessCodes issueAccessCode reissueAccessCode
      revokeAccessCodes setContact sendInvitations sendReminders revokeEarlierAccessCodes createApiToken revokeApiToken
      createCalendar deleteCalendar makeAnnouncement withdrawAnnouncement removeEmblem setMachineTranslation`),
    { name: "createWebhook", input: { url: server.url } },
    ...each("deleteWebhook"),
  ],
  askToJoin: each("openJoining refuseJoinRequests askToJoin"),
  submitAnswer: each("reopenAnswer submitAnswer extendConsultation"),
  postIdea: each("markIdeasRead setReadingLanguage requestTranslation takeTranslationTask saveSummaryNote"),
  proposeDraft: each("createPrivateDraft discardPrivateDraft"),
  postComment: each("markCommentsRead"),
  publishConclusions: [
    { name: "planAction", input: { conclusionId: "<recommendationId>" } },
    ...each("changeAction reportProgress"),
  ],
});

/** The mutations whose locks are not recorded, by their reason. */
const NOT_RECORDED = {
  "comes before a sign-in, or ends one": "askToJoin refreshSession removeStarterSecret requestMailLink signIn signOut",
  "creates another conference, or sends other mutations":
    "createConference importConference startRehearsal startRoundTable stopRehearsal",
  "needs what this conference lacks": "continueAsSecretariat correctReferences markNoticesRead redeliverWebhook",
};

/** It is accepted, but finds nothing to lock here. Otherwise it begins like `revokeAccessCodes`. */
const WITHOUT_LOCKS = ["revokeEarlierAccessCodes"];

/**
 * A deadlock needs two transactions that take the same locks in opposite orders. So the test compares the recorded orders,
 * and does not depend on a race. A deadlock that does occur fails when the server closes, also if it was retried.
 */
it("every mutation that takes more than one lock runs beside a change of the structure without a deadlock", async () => {
  const recorded = await recordLocks();
  const changes = recorded.filter(({ locks }) => locks.flat().includes("structure"));
  expect(changes.map(({ name }) => name)).toEqual(expect.arrayContaining(["splitByRegion", "removeStaff"]));
  const offenders = recorded.flatMap(({ name, locks }) => {
    const conflict = conflictOf(locks, changes);
    return conflict ? `${name} takes ${conflict}` : [];
  });
  expect([...new Set(offenders)]).toEqual([]);

  const covered = new Set(recorded.map(({ name }) => name));
  const others = rootFields().flatMap(({ kind, name }) => (kind === "mutation" && !covered.has(name) ? name : []));
  expect(others.sort()).toEqual([...Object.values(NOT_RECORDED).flatMap(names), ...WITHOUT_LOCKS].sort());
}, 900_000);

it("erasing and correcting the attendance race with splits, returns and resumptions without a deadlock", async () => {
  const { chair, heads, conferenceId, roundTableId, agendaItemId } = await openMeeting(server, "ZM KE FR");
  const delegationId = (await idsByCode(server, conferenceId))("KE");
  const { AFRICA: africa } = await split(chair, agendaItemId);
  const ideaIds = [];
  for (let count = 0; count < 30; count++) ideaIds.push(await postIdea(heads.ZM, africa.breakoutId, `Idea ${count}`));
  const entries = [{ delegationId, isPresent: false, correctsAttendance: true }];
  for (const [index, textId] of ideaIds.entries()) {
    const region = { roundTableId: africa.roundTableId };
    if (index % 3 === 2) await change(chair, "suspendRoundTable", region);
    await change(heads.KE, "checkIn", { roundTableId });
    await Promise.all([
      change(chair, "eraseText", { textId }),
      change(chair, "callAttendance", { roundTableId, entries }),
      index % 3 === 2
        ? change(chair, "resumeRoundTable", region)
        : change(chair, index % 3 === 0 ? "returnToPlenary" : "splitByRegion", { agendaItemId }),
    ]);
  }
  expect(server.logged.filter((line) => /deadlock/i.test(line))).toEqual([]);
}, 300_000);

/** In the recorded locks, a lock of the conference looks like the check of a foreign key. So these tests force each race. */
describe.each(["anonymisePerson", "enrolDelegates"])("%s, which locks the conference before round tables,", (name) => {
  it.each(["openRoundTable", "resumeRoundTable", "closeConference"])("runs beside %s", async (other) => {
    const { chair, join, conferenceId, roundTableId, agendaItemId } = await startRoundTable(server);
    const [head] = await join("ZM", "FR");
    const { myParticipation } = await read(head!, "conference", conferenceId, "myParticipation { id }");
    if (other !== "openRoundTable") await change(chair, "openRoundTable", { roundTableId });
    if (other === "resumeRoundTable") await change(chair, "suspendRoundTable", { roundTableId });
    if (other === "closeConference") {
      await split(chair, agendaItemId);
      await bringBack(chair, agendaItemId);
      await change(chair, "closeRoundTable", { roundTableId });
    }
    const rows = [{ country: "ZM", function: "DELEGATE", name: "Ada", externalId: "1" }];
    const input =
      name === "enrolDelegates" ? { conferenceId, rows, dryRun: false } : { participationId: myParticipation.id };
    const start = server.logged.length;
    const sent: Promise<unknown>[] = [];
    await withRoundTableLocked(server, roundTableId, async (waits) => {
      await waits(sent.push(change(chair, other, other === "closeConference" ? { conferenceId } : { roundTableId })));
      sent.push(change(chair, name, input));
      await untilWaiting(2);
    });
    await Promise.all(sent);
    expect(server.logged.slice(start).filter((line) => /deadlock/i.test(line))).toEqual([]);
  });
});

it("a conference does not close while a round table is being opened", async () => {
  const { chair, join, conferenceId, roundTableId } = await startRoundTable(server);
  await join("ZM", "FR");
  const sent: Promise<unknown>[] = [];
  await withRoundTableLocked(server, roundTableId, async (waits) => {
    await waits(sent.push(change(chair, "openRoundTable", { roundTableId })));
    sent.push(outcomeOf(chair, "closeConference", { conferenceId }));
    await untilWaiting(2);
  });
  expect((await Promise.all(sent))[1]).toBe("ROUND_TABLES_OPEN");
});

/** Waits until this many statements of the server wait for any lock. */
function untilWaiting(count: number): Promise<void> {
  const sql = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
  return eventually(async () => (await server.sql(sql)).length >= count);
}

/** The locks of a transaction, in one list for each statement. */
type Locks = string[][];
type Recorded = { name: string; locks: Locks };

/** Plays a whole conference. Returns the transactions of its mutations, also the refused and the repeated ones. */
async function recordLocks(): Promise<Recorded[]> {
  const rules = rulesWith({ code: "LOCKS", languageGate: false, lateAdmission: true });
  const options = { rules, africanDelegations: 3, credentialsOfficer: true, state: "PLANNED" } as const;
  const player = await Player.at(await buildConference(server, options));
  const further = furtherSteps();
  const recorded: Recorded[] = [];
  for (const main of STEPS) {
    for (const step of [main, ...(further[main.name] ?? [])]) {
      const start = server.logged.length;
      await player.play(step);
      for (const line of server.logged.slice(start).filter((text) => text.startsWith('{"locks"'))) {
        // An idempotency key comes before everything, and only a repeat of the same request waits for it.
        const locks = (JSON.parse(line).locks as Locks).filter((taken) => taken.join() !== "rows of used_key");
        if (locks.length > 0) recorded.push({ name: step.name, locks });
      }
    }
    delete further[main.name];
  }
  return recorded;
}

/**
 * Returns two locks that a change of the structure can take in the opposite order. Every change begins with the structure,
 * all round tables and the conference. Who holds one of these keeps it from all later locks.
 */
function conflictOf(locks: Locks, changes: Recorded[]): string | undefined {
  const firstRank = Math.min(...locks[0]!.map(rankOf));
  for (const [index, statement] of locks.entries())
    for (const later of statement)
      for (const earlier of locks.slice(0, index).flat()) {
        const pair = `${earlier} before ${later}`;
        if (later === "structure" || (later === "structure, shared" && firstRank > 0)) return pair;
        if (firstRank === 0) continue;
        if (rankOf(later) === 1 && (rankOf(earlier) > 1 || earlier > later)) return pair;
        const opposite = firstRank > 2 && changes.find((change) => takesInOrder(change.locks, later, earlier));
        if (opposite) return `${pair}, unlike ${opposite.name}`;
      }
  return undefined;
}

function rankOf(lock: string): number {
  return [/^structure/, /^round table/, /^rows of conference$/, /./].findIndex((kind) => kind.test(lock));
}

function takesInOrder(locks: Locks, ...pair: [string, string]): boolean {
  const [first, second] = pair.map((lock) => locks.findIndex((statement) => statement.includes(lock)));
  return first! >= 0 && first! < second!;
}
