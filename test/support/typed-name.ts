import { GENERIC_RULE_SET } from "../../src/domain/conference/checks/shipped-rule-sets.rules.js";
import type { Client } from "./client.js";
import { importConference, seriesCode } from "./conference.js";
import { participationOf } from "./delegations.js";
import type { TestServer } from "./server.js";
import { change, read } from "./structure.js";
import { saveTask, tasksOf } from "./translation-desk.js";

export { TYPED_FIELDS } from "../../src/domain/personal-data/names/typed-fields.js";

export const NAME = "Zébulon Quarrington";
/** The name as a translator writes it. */
const IN_ARABIC = "زبولون كوارينغتون";
/** Finds either part of the name in all its spellings. */
export const TRACE = /z[eé]bulon|quarrington|زبولون/i;

const SPELLINGS = [NAME, "ZEBULON QUARRINGTON", "Quarrington, Zebulon", "Dr Zébulon  Quarrington’s"];
let count = 0;
const typed = () => `With ${SPELLINGS[(count += 1) % SPELLINGS.length]} ${count}`;
const inAll = () => ({ ar: `مع ${IN_ARABIC} ${count}`, en: typed(), fr: typed() });
const titled = () => ({ title: typed(), titles: { ar: inAll().ar, fr: typed() } });

/** Returns a conference file that has the name of its head of Kenya in every other field too. */
export function fileWithName(series: string) {
  const presentation = { form: "PANEL", abstract: inAll(), speakers: [{ name: NAME, office: "Deputy Director" }] };
  const second = { form: "KEYNOTE", speakers: [{ name: "Ada Example", office: typed() }] };
  const amendments = [{ proposedBy: "zm", paragraph: 1, text: typed() }];
  const recommendations = [{ ...titled(), texts: inAll(), proposedBy: "ke", amendments }];
  const agenda = [
    { ...titled(), kind: "DECISION", presentation, recommendations },
    { ...titled(), kind: "DISCUSSION", presentation: second },
  ];
  const member = (ref: string, name: string) => ({
    ref,
    country: ref.toUpperCase(),
    region: "ZEBULON_QUARRINGTON",
    credentials: "ACCEPTED",
    delegates: [{ ref: `head-${ref}`, name, function: "HEAD" }],
  });
  const majority = { name: "MOST", numerator: 3, denominator: 4, base: "CAST", strict: false, citation: typed() };
  const sources = { title: typed(), citation: typed(), majorities: [majority], citations: { quorum: typed() } };
  const days = { startsOn: "2019-04-09", endsOn: "2019-04-11", timeZone: "UTC", workingLanguages: ["en", "fr", "ar"] };
  const times = { startsAt: "2019-04-09T09:00:00Z", endsAt: "2019-04-09T10:00:00Z" };
  const table = { ...titled(), seats: "ALL" };
  return {
    format: "rotunda-conference/1",
    note: typed(),
    series: { code: seriesCode(series), title: typed() },
    conference: { number: 1, ...titled(), theme: typed(), organisation: inAll(), city: typed(), ...days },
    ruleSet: { ...GENERIC_RULE_SET, code: "OWN", ...sources },
    regions: [{ code: "ZEBULON_QUARRINGTON", names: inAll() }],
    delegations: [
      member("ke", NAME),
      { ...member("zm", "Head of ZM"), names: inAll(), bureau: typed() },
      { ref: "org", organisation: typed(), kind: "OBSERVER", delegates: [] },
    ],
    staff: [{ ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] }],
    roundTables: [
      { ref: "pl", code: "PL", kind: "PLENARY", ...table, agenda: [{ ...titled(), kind: "DECISION" }] },
      { ref: "rt", code: "RT", kind: "REGIONAL", region: "ZEBULON_QUARRINGTON", ...table, seats: "REGION", agenda },
      { ref: "pa", code: "PA", kind: "PANEL", ...table, room: typed(), startsAt: "2019-04-10T09:00:00Z", agenda: [] },
    ],
    sittings: [{ roundTable: "rt", ...titled(), room: typed(), ...times }],
    consultations: [
      {
        ...titled(),
        state: "PUBLISHED",
        closesAt: "2019-04-01T00:00:00Z",
        questions: [
          { kind: "TEXT", text: inAll() },
          { kind: "CHOICE", text: inAll(), options: [inAll(), { ar: "لا", en: "No", fr: "Non" }] },
        ],
        answers: [{ delegation: "zm", parts: [{ question: 1, text: typed() }] }],
        themes: [{ ...titled(), delegations: ["zm"] }],
      },
    ],
    state: "IN_SESSION",
  };
}

/** Imports that file, types the name into the fields that no file has, and closes the conference. */
export async function buildConferenceWithName(server: TestServer, series: string) {
  const { id: conferenceId, codes } = await importConference(server, fileWithName(series));
  const [secretariat, zambia, kenya] = await Promise.all(
    ["secretariat", "head-zm", "head-ke"].map((ref) => server.signIn(codes.get(ref)!)),
  );
  const { roundTables } = await read(secretariat, "conference", conferenceId, "roundTables { id agendaItems { id } }");
  const [plenary, region] = roundTables;
  await change(secretariat, "changeConference", { conferenceId, city: typed() });
  await change(secretariat, "createApiToken", { conferenceId, name: typed() });
  await change(secretariat, "makeAnnouncement", { conferenceId, texts: [{ locale: "EN", text: typed() }] });
  await holdSitting(secretariat, zambia, region);
  await change(secretariat, "createPriorityRow", { roundTableId: plenary.id, title: typed(), locale: "EN" });
  const preamble = [{ locale: "EN", text: typed() }];
  await change(secretariat, "arrangeConclusions", {
    conferenceId,
    recommendationIds: [],
    preamble,
    expectedVersion: 0,
  });
  await change(secretariat, "closeConference", { conferenceId });
  const participationId = await participationOf(kenya);
  return { conferenceId, codes, secretariat, zambia, participationId, roundTables };
}

async function holdSitting(chair: Client, head: Client, { id: roundTableId, agendaItems }): Promise<void> {
  const create = async (client: Client, mutation: string, input: object, result: string): Promise<string> =>
    (await change(client, mutation, input, `${result} { id }`))[result].id;
  const [{ id: agendaItemId }] = agendaItems;
  await change(chair, "openRoundTable", { roundTableId });
  await change(chair, "takeUpAgendaItem", { agendaItemId });
  await change(head, "checkIn", { roundTableId });

  const { presentation } = await read(chair, "node", agendaItemId, "... on AgendaItem { presentation { id } }");
  const presentationId = presentation.id;
  const headers = { authorization: `Bearer ${chair.token}` };
  const body = `%PDF-1.7\n${NAME}\n%%EOF\n`;
  const upload = await fetch(new URL(`/slides/${presentationId}/en`, chair.url), { method: "PUT", headers, body });
  if (!upload.ok) throw new Error(await upload.text());
  await change(chair, "preparePoll", { presentationId, kind: "CHOICE", question: typed(), options: [typed(), "No"] });
  await change(chair, "openQuestions", { presentationId });
  const questionId = await create(head, "askQuestion", { presentationId, text: "Why?", isNamed: true }, "question");
  await change(chair, "setQuestionAside", { questionId, reason: typed() });

  const breakoutId = await create(chair, "openBreakout", { agendaItemId, question: typed() }, "breakout");
  await change(chair, "openStrawPoll", { agendaItemId, question: typed(), options: [typed(), "No"] });
  for (const title of [typed(), "Training"])
    await change(chair, "createIdeaTopic", { breakoutId, title, locale: "EN" });
  for (const task of await tasksOf(chair, roundTableId))
    if (!task.recommendation && TRACE.test(task.original)) await saveTask(chair, task, typed());
  const rankingId = await create(chair, "openRanking", { breakoutId }, "ranking");
  const { topics } = await read(chair, "breakout", breakoutId, "topics { id }");
  await change(head, "namePriorities", { rankingId, topicIds: [topics[0].id] });
  for (const step of ["closeRanking", "reportPriorities"]) await change(chair, step, { rankingId });
  await change(chair, "saveSummaryNote", { roundTableId, locale: "EN", text: typed(), expectedVersion: 0 });
  await change(chair, "deferAgendaItem", { agendaItemId });
  await change(chair, "closeRoundTable", { roundTableId });
}
