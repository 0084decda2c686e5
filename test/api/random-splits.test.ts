import { expect, it } from "@jest/globals";
import { createTopic, readNode } from "../support/breakout.js";
import { recountAfter } from "../support/recount.js";
import { random } from "../support/seed.js";
import { useServer } from "../support/server.js";
import { attendedAt, bringBack, declare, openMeeting, presentAt, split } from "../support/split.js";
import { change, idsByCode, outcomeOf, read } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

const HERE = ["GH", "KE", "FR", "DE", "JP"];
/** They have a seat and a head, but never come. Only slips mark them as present. */
const AT_HOME = ["NG", "IT"];
const REGIONS = ["AFRICA", "EUROPE", "ASIA_SOUTH_PACIFIC"];
const TOPICS = ["Fuel", "Water", "Money"];
const MOST_STEPS = 1_500;
/** The meeting goes on until each of these has occurred, and for at least 150 steps. */
const WANTED = [
  "return OK",
  "move OK",
  "answer OK",
  "answer COUNTED_IN_OTHER_REGION",
  "slip OK",
  "wrong correction DELEGATION_TOOK_PART",
  "vote OK",
];

it("in a meeting of random splits, moves, slips, corrections and returns, no total exceeds those who attended", async () => {
  const meeting = await arrange();
  const { chair, conferenceId, roundTableId } = meeting;
  const steps = stepsOf(meeting);
  const seen = new Set();
  for (let count = 0; count < 150 || WANTED.some((wanted) => !seen.has(wanted)); count++) {
    if (count === MOST_STEPS) throw new Error(`Only this has occurred: ${[...seen].join(", ")}`);
    const [name, step] = random.pick(meeting.regions ? steps.split : steps.together);
    seen.add(`${name} ${await step()}`);
    if (name === "return" || name === "report") await expectTrueTotals(meeting);
  }
  if (meeting.regions) await bringBack(chair, meeting.splitId);
  await change(chair, "closeRoundTable", { roundTableId });
  await change(chair, "closeConference", { conferenceId });

  await expectTrueTotals(meeting);
  const { roundTables } = await read(chair, "conference", conferenceId, "roundTables { id }");
  for (const { id } of roundTables) expect(await attendedAt(chair, { roundTableId: id })).not.toMatch(/NG|IT/);
  expect((await recountAfter(server, conferenceId)).findings).toEqual([]);
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
});

async function arrange() {
  const meeting = await openMeeting(server, [...HERE, ...AT_HOME].join(" "));
  const { chair, roundTableId, agendaItemId, conferenceId } = meeting;
  const delegationIds = await idsByCode(server, conferenceId);
  const entries = AT_HOME.map((code) => ({
    delegationId: delegationIds(code),
    isPresent: false,
    correctsAttendance: true,
  }));
  await change(chair, "callAttendance", { roundTableId, entries });
  const { agendaItem } = await change(chair, "addAgendaItem", { roundTableId, title: "Fraud" }, "agendaItem { id }");
  const regions = await split(chair, agendaItemId);
  const regionOf = {
    GH: "AFRICA",
    KE: "AFRICA",
    NG: "AFRICA",
    FR: "EUROPE",
    DE: "EUROPE",
    IT: "EUROPE",
    JP: REGIONS[2],
  };
  const idOf = await idsByCode(server, conferenceId);
  return { ...meeting, itemIds: [agendaItemId, agendaItem.id], splitId: agendaItemId, regions, regionOf, idOf };
}

/** Each step returns its outcome. A step that is listed twice occurs twice as often. */
function stepsOf(meeting) {
  const { chair, heads, regionOf, idOf } = meeting;
  const placeOf = (code) => meeting.regions?.[regionOf[code]] ?? meeting;
  const call = (code, entry, { roundTableId } = placeOf(code)) =>
    outcomeOf(chair, "callAttendance", { roundTableId, entries: [{ delegationId: idOf(code), ...entry }] });
  const correct = (code, place?) => call(code, { isPresent: false, correctsAttendance: true }, place);
  const ranking = rankingSteps(meeting, placeOf);
  const move = async () => {
    const [code, region] = [random.pick([...HERE, ...AT_HOME]), random.pick(REGIONS)];
    regionOf[code] = region;
    return outcomeOf(chair, "changeDelegation", { delegationId: idOf(code), regionId: idOf(region) });
  };
  const slip = async () => {
    const code = random.pick(AT_HOME);
    expect(await call(code, { isPresent: true })).toBe("OK");
    if (random.maybe()) await call(code, { isPresent: false });
    expect(await correct(code)).toBe("OK");
    return "OK";
  };
  const always = [
    ["move", move],
    ["slip", slip],
    ["wrong correction", forSomebody((code) => correct(code, random.pick([meeting, placeOf(code)])))],
    ["leave", forSomebody((code) => outcomeOf(heads[code], "checkOut", { roundTableId: placeOf(code).roundTableId }))],
    ["come", forSomebody((code) => outcomeOf(heads[code], "checkIn", { roundTableId: placeOf(code).roundTableId }))],
  ];
  const splitAgain = async () => {
    meeting.splitId = random.pick(meeting.itemIds);
    meeting.regions = await split(chair, meeting.splitId);
    return "OK";
  };
  const comeBack = async () => {
    meeting.regions = null;
    return outcomeOf(chair, "returnToPlenary", { agendaItemId: meeting.splitId });
  };
  return {
    together: [...always, ["split", splitAgain], ["split", splitAgain], ["vote", () => vote(meeting)]],
    split: [...always, ["move", move], ["return", comeBack], ...ranking, ...Array(6).fill(ranking[0])],
  };
}

const forSomebody = (step) => () => step(random.pick(HERE));

function rankingSteps(meeting, placeOf) {
  const { chair, heads } = meeting;
  const breakoutAt = (code) => {
    const { breakoutId } = placeOf(code);
    return breakoutId && readNode(chair, breakoutId, "Breakout", "id isOpen topics { id } ranking { id isOpen }");
  };
  const answer = async () => {
    const code = random.pick(HERE);
    const breakout = await breakoutAt(code);
    if (!breakout?.isOpen) return "NOWHERE";
    const topicIds = breakout.topics.map(({ id }) => id);
    for (const title of TOPICS.slice(topicIds.length)) topicIds.push(await createTopic(chair, breakout.id, title));
    const opened = breakout.ranking?.isOpen
      ? breakout
      : await change(chair, "openRanking", { breakoutId: breakout.id }, "ranking { id }");
    // Everybody names the first topic, so a second answer would show in its total.
    const named = [topicIds[0], ...random.sample(topicIds.slice(1), 0)];
    return outcomeOf(heads[code], "namePriorities", { rankingId: opened.ranking.id, topicIds: named });
  };
  const atRanking = (mutation) => async () => {
    const ranking = (await breakoutAt(random.pick(HERE)))?.ranking;
    return ranking ? outcomeOf(chair, mutation, { rankingId: ranking.id }) : "NOWHERE";
  };
  return [
    ["answer", answer],
    ["close", atRanking("closeRanking")],
    ["close", atRanking("closeRanking")],
    ["report", atRanking("reportPriorities")],
  ];
}

async function vote({ chair, heads, roundTableId, openBallot, splitId }) {
  for (const code of HERE) await change(heads[code], "checkIn", { roundTableId });
  expect(await presentAt(chair, { roundTableId })).toBe(HERE.toSorted().join(" "));
  const ballotId = await openBallot({}, { roundTableId, agendaItemId: splitId });
  for (const code of HERE) await change(heads[code], "castVote", { ballotId, choice: "FOR" });
  await declare(chair, ballotId);
  return "OK";
}

async function expectTrueTotals({ chair, roundTableId }) {
  const fields = `attendanceRecord { totalAttendedCount withoutCheckInCount }
    priorityTables { agendaItem { id } answerCount rows { total cells { count } } }`;
  const { attendanceRecord, priorityTables } = await read(chair, "roundTable", roundTableId, fields);
  const attended = attendanceRecord.totalAttendedCount + attendanceRecord.withoutCheckInCount;
  expect(attended).toBeLessThanOrEqual(HERE.length);
  for (const { agendaItem, answerCount, rows } of priorityTables.filter((table) => table.agendaItem)) {
    const [{ count }] = await server.sql(
      `SELECT count(DISTINCT a.delegation_id)::int FROM priority_report r JOIN ranking_answer a USING (ranking_id)
       JOIN breakout b ON b.id = r.breakout_id JOIN agenda_item i ON i.id = b.agenda_item_id
       WHERE r.is_current AND i.plenary_item_id = $1`,
      [agendaItem.id],
    );
    expect(answerCount).toBe(count);
    expect(answerCount).toBeLessThanOrEqual(attended);
    for (const { total, cells } of rows) {
      expect(total).toBe(cells.reduce((sum, cell) => sum + (cell?.count ?? 0), 0));
      expect(total).toBeLessThanOrEqual(answerCount);
    }
  }
}
