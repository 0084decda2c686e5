import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import {
  openConsultation,
  prepareConsultation,
  QUESTIONS,
  submitAnswer,
  timeIn,
  writeAnswer,
} from "../support/consultation.js";
import { delegationsOf } from "../support/delegations.js";
import { expectSuccess } from "../support/presentation.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";

describe("a consultation", () => {
  const server = useServer();
  let conference: TestConference;
  let secretariat: Client;
  let head: Client;
  let alternate: Client;
  let adviser: Client;
  beforeAll(async () => {
    const furtherDelegates = ["ALTERNATE", "ADVISER"];
    conference = await buildConference(server, { africanDelegations: 12, furtherDelegates });
    const refs = ["secretariat", "head-zm", "alternate-zm", "adviser1-zm"];
    const clients = await signIn(refs);
    [secretariat, head, alternate, adviser] = clients as [Client, Client, Client, Client];
  });

  const signIn = (refs: readonly string[]): Promise<Client[]> => Promise.all(refs.map((ref) => conference.as(ref)));
  const read = async (client: Client, consultationId: string, fields: string): Promise<any> => {
    const query = `query($id: ID!) { node(id: $id) { ... on Consultation { ${fields} } } }`;
    const { data, errors } = await client.send(query, { id: consultationId });
    expect(errors).toBeUndefined();
    return data.node;
  };
  const close = async (consultationId: string): Promise<void> => {
    await expectSuccess(secretariat.mutate("closeConsultation", { consultationId }));
  };

  it("can be changed until it opens, and then its questions are fixed", async () => {
    const closesAt = await timeIn(secretariat, 3_600);
    const content = { conferenceId: conference.id, title: "Before", closesAt, questions: QUESTIONS };
    const created = { ...content, expectedVersion: 0, idempotencyKey: "consultation" };
    const prepare = (input: object): Promise<any> =>
      secretariat.mutate("prepareConsultation", input, "consultation { id version }");
    const { consultation } = await expectSuccess(prepare(created));
    expect((await prepare(created)).consultation).toEqual(consultation);

    const consultationId = consultation.id as string;
    const changed = { ...content, consultationId, title: "After", questions: QUESTIONS.slice(2, 3) };
    expect((await prepare({ ...changed, expectedVersion: 0 })).__typename).toBe("StaleVersion");
    await expectSuccess(prepare({ ...changed, expectedVersion: 1 }));
    const open = (expectedVersion: number): Promise<any> =>
      secretariat.mutate("openConsultation", { consultationId, expectedVersion });
    expect((await open(1)).__typename).toBe("StaleVersion");
    await expectSuccess(open(2));
    await expectSuccess(open(2));
    expect(await prepare({ ...changed, expectedVersion: 2 })).toMatchObject({
      __typename: "InvalidState",
      reason: "CONSULTATION_STATE",
    });
    const fields = "title state questions { number kind text options(locale: FR) }";
    expect(await read(head, consultationId, fields)).toEqual({
      title: "After",
      state: "OPEN",
      questions: [{ number: 1, kind: "RANK", text: "What matters most?", options: ["La vitesse", "Trust", "Cost"] }],
    });
  });

  it("rejects questions whose options do not fit, and closing times in the past", async () => {
    const closesAt = await timeIn(secretariat, 3_600);
    const content = { conferenceId: conference.id, title: "Title", closesAt, questions: QUESTIONS, expectedVersion: 0 };
    for (const wrong of [
      { questions: [] },
      { questions: [{ kind: "CHOICE", text: "Which?", options: [{ text: "One" }] }] },
      { questions: [{ kind: "SCALE", text: "How?" }] },
      { questions: [{ kind: "TEXT", text: "Why?", options: [{ text: "One" }] }] },
      { closesAt: await timeIn(secretariat, -1) },
    ])
      expect([wrong, (await secretariat.mutate("prepareConsultation", { ...content, ...wrong })).__typename]).toEqual([
        wrong,
        "InvalidInput",
      ]);
    const late = await prepareConsultation(secretariat, conference.id, 30);
    await server.advanceClock(31);
    expect(await secretariat.mutate("openConsultation", { consultationId: late, expectedVersion: 1 })).toMatchObject({
      __typename: "InvalidState",
    });
  });

  it("is answered by colleagues together, and nobody overwrites words that they have not seen", async () => {
    const id = await openConsultation(secretariat, conference.id);
    const part = { questionNumber: 1, text: "Training.", choices: [], version: 1 };
    // Three people begin at the same moment: one is first, and the others receive the words.
    const texts = ["Training.", "Databases.", "Contacts."];
    const people = [head, alternate, adviser];
    const stale = "objects { ... on AnswerPart { text version } }";
    const save = (client: Client, text: string, expectedVersion: number): Promise<any> =>
      client.send(
        `mutation($input: SaveAnswerPartInput!) { saveAnswerPart(input: $input) { __typename ... on StaleVersion { currentVersion ${stale} } } }`,
        { input: { consultationId: id, questionNumber: 1, text, expectedVersion } },
      );
    const saved = await Promise.all(people.map((client, index) => save(client, texts[index]!, 0)));
    const results = saved.map(({ data }) => data.saveAnswerPart);
    const first = results.findIndex(({ __typename }) => __typename === "SaveAnswerPartSuccess");
    expect(results.filter((_, index) => index !== first)).toEqual(
      Array.from({ length: 2 }, () => ({
        __typename: "StaleVersion",
        currentVersion: 1,
        objects: [{ text: texts[first], version: 1 }],
      })),
    );
    // A repeated request finds its own words.
    expect((await writeAnswer(people[first]!, id, texts[first]!)).consultation.myAnswer).toEqual({
      version: 1,
      submittedAt: null,
      parts: [{ ...part, text: texts[first] }],
    });
    // Other questions can be answered at the same time.
    const others = [
      { questionNumber: 2, choices: [2] },
      { questionNumber: 3, choices: [3, 1] },
      { questionNumber: 4, choices: [5] },
    ];
    for (const result of await Promise.all(
      others.map((one, index) =>
        people[index]!.mutate("saveAnswerPart", { consultationId: id, expectedVersion: 0, ...one }),
      ),
    ))
      expect(result.__typename).toBe("SaveAnswerPartSuccess");
    const fields = "myAnswer { version parts { choices version } }";
    expect(await read(adviser, id, fields)).toEqual({
      myAnswer: { version: 4, parts: [[], [2], [3, 1], [5]].map((choices) => ({ choices, version: 1 })) },
    });
  });

  it("accepts only answers that fit the question", async () => {
    const consultationId = await openConsultation(secretariat, conference.id);
    for (const wrong of [
      { questionNumber: 1, choices: [1] },
      { questionNumber: 1, text: "x".repeat(5_001) },
      { questionNumber: 2, choices: [3] },
      { questionNumber: 2, choices: [1, 2] },
      { questionNumber: 3, choices: [1, 1] },
      { questionNumber: 4, choices: [0] },
      { questionNumber: 4, text: "Very" },
    ])
      expect([
        wrong,
        (await head.mutate("saveAnswerPart", { consultationId, expectedVersion: 0, ...wrong })).__typename,
      ]).toEqual([wrong, "InvalidInput"]);
    const unknown = { consultationId, questionNumber: 5, text: "Why?", expectedVersion: 0 };
    expect((await head.mutate("saveAnswerPart", unknown)).__typename).toBe("NotFound");
  });

  it("is submitted by the head or an alternate as they have seen it, and can be changed until the close", async () => {
    const consultationId = await openConsultation(secretariat, conference.id, 60);
    const submit = (client: Client, expectedVersion: number): Promise<any> =>
      client.mutate("submitAnswer", { consultationId, expectedVersion });
    expect((await submit(head, 0)).reason).toBe("ANSWER_EMPTY");
    await expectSuccess(writeAnswer(adviser, consultationId, "First words."));
    expect((await submit(adviser, 1)).__typename).toBe("NotEntitled");
    await expectSuccess(writeAnswer(adviser, consultationId, "Other words.", 1));
    expect((await submit(head, 1)).__typename).toBe("StaleVersion");
    await expectSuccess(submit(alternate, 2));
    await expectSuccess(submit(head, 2));
    expect((await writeAnswer(adviser, consultationId, "Late words.", 2)).reason).toBe("ANSWER_SUBMITTED");
    expect((await adviser.mutate("reopenAnswer", { consultationId })).__typename).toBe("NotEntitled");
    await expectSuccess(mutateTwice(head, "reopenAnswer", { consultationId }));
    await expectSuccess(writeAnswer(adviser, consultationId, "Last words.", 2));
    await expectSuccess(submit(head, 3));

    // The clock of the database closes it.
    await server.advanceClock(61);
    const closed = { __typename: "InvalidState", reason: "CONSULTATION_STATE" };
    expect(await writeAnswer(adviser, consultationId, "Too late.", 3)).toMatchObject(closed);
    expect(await head.mutate("reopenAnswer", { consultationId })).toMatchObject(closed);
    expect(await submit(alternate, 3)).toMatchObject(closed);
    expect(await read(secretariat, consultationId, "state answers { parts { text } }")).toEqual({
      state: "CLOSED",
      answers: [{ parts: [{ text: "Last words." }] }],
    });
  });

  it("shows no answer and no number of answers to anybody before the close", async () => {
    const id = await openConsultation(secretariat, conference.id);
    const fields = "version answers { id } themes { id }";
    const before = await read(secretariat, id, fields);
    await submitAnswer(head, id);
    const other = await conference.as("head-ke");
    await expectSuccess(writeAnswer(other, id, "Only a draft."));
    for (const client of [secretariat, other, await conference.as("facilitator-africa")])
      expect(await read(client, id, fields)).toEqual({ ...before, answers: [], themes: [] });
    await close(id);
    expect(await read(secretariat, id, "answers { delegation { country { code } } }")).toEqual({
      answers: [{ delegation: { country: { code: "ZM" } } }],
    });
  });

  it("writes nothing about answers to events or the log", async () => {
    const id = await openConsultation(secretariat, conference.id);
    const count = async (): Promise<object[]> =>
      server.sql("SELECT count(*) FROM live_event WHERE topic_id = ANY($1)", [
        [conference.id, ...conference.roundTableIds.values()],
      ]);
    const before = await count();
    const logged = server.logged.length;
    await submitAnswer(head, id, "A word that only we know.");
    await expectSuccess(head.mutate("reopenAnswer", { consultationId: id }));
    expect(await count()).toEqual(before);
    expect(server.logged.slice(logged).filter((line) => line.includes("only we know") || line.includes(id))).toEqual(
      [],
    );
  });

  it("can be extended, and has totals by option after the close without small groups", async () => {
    const consultationId = await openConsultation(secretariat, conference.id, 60);
    const extend = async (client: Client, seconds: number, expectedVersion = 1): Promise<string> => {
      const closesAt = await timeIn(secretariat, seconds);
      return (await mutateTwice(client, "extendConsultation", { consultationId, expectedVersion, closesAt }))
        .__typename;
    };
    expect(await extend(head, 900)).toBe("NotEntitled");
    expect(await extend(secretariat, 30)).toBe("InvalidInput"); // earlier than before
    const input = { consultationId, expectedVersion: 1, closesAt: await timeIn(secretariat, 900) };
    for (const attempt of [1, 2])
      // the second is a retry
      expect([attempt, (await secretariat.mutate("extendConsultation", input)).__typename]).toEqual([
        attempt,
        "ExtendConsultationSuccess",
      ]);
    expect(await extend(secretariat, 1_800)).toBe("StaleVersion");

    await server.advanceClock(61);
    const heads = await signIn(conference.africanHeads);
    const answer = async (client: Client, index: number): Promise<void> => {
      const part = { consultationId, questionNumber: 2, choices: [index < 7 ? 2 : 1], expectedVersion: 0 };
      await expectSuccess(client.mutate("saveAnswerPart", part));
      // The last one keeps a draft, which does not count.
      if (index < 11) await expectSuccess(client.mutate("submitAnswer", { consultationId, expectedVersion: 1 }));
    };
    await Promise.all(heads.map(answer));
    // The first one changes its mind without submitting again, so its first choice counts.
    await expectSuccess(heads[0]!.mutate("reopenAnswer", { consultationId }));
    await expectSuccess(
      heads[0]!.mutate("saveAnswerPart", { consultationId, questionNumber: 2, choices: [1], expectedVersion: 1 }),
    );
    const [facilitator, other] = await signIn(["facilitator-africa", "facilitator-americas"]);
    const totals = async (client: Client): Promise<any> => {
      const fields = "totals { questionNumber option bureauCount region { code } }";
      return (await read(client, consultationId, fields)).totals;
    };
    // The four bureaus that chose the other option are too few.
    const shown = [{ questionNumber: 2, option: 2, bureauCount: 7, region: { code: "AFRICA" } }];
    for (const client of [secretariat, facilitator!]) expect(await totals(client)).toEqual([]);
    await close(consultationId);
    expect(await extend(secretariat, 1_800, 2)).toBe("InvalidState");
    expect(await totals(secretariat)).toEqual(shown);
    for (const client of [facilitator!, other!, head]) expect(await totals(client)).toEqual([]);
    await expectSuccess(
      secretariat.mutate("publishThemes", { consultationId, expectedVersion: 2, figures: "REGIONS" }),
    );
    for (const client of [other!, head]) expect(await totals(client)).toEqual(shown);
  });

  it("has themes that everybody sees once published, without small groups, and agenda items name them", async () => {
    const consultationId = await openConsultation(secretariat, conference.id);
    const heads = await signIn(conference.africanHeads);
    await Promise.all(heads.slice(0, 8).map((one) => submitAnswer(one, consultationId)));
    await close(consultationId);
    const delegations = await delegationsOf(secretariat, conference);
    const idsOf = (count: number): string[] =>
      conference.africanHeads.slice(0, count).map((ref) => delegations.get(ref.replace("head-", ""))!.id);
    const file = (expectedVersion: number, count: number): Promise<any> => {
      const themes = [
        { title: "Training", delegationIds: idsOf(count) },
        { title: "A rare wish", delegationIds: idsOf(4) },
      ];
      return secretariat.mutate("fileThemes", { consultationId, expectedVersion, themes }, "consultation { version }");
    };
    expect((await file(1, 9)).__typename).toBe("NotFound"); // the ninth has not answered
    await expectSuccess(file(1, 6));
    expect((await file(1, 7)).__typename).toBe("StaleVersion");
    await expectSuccess(file(2, 7));

    const fields = "themes { title delegations { id } groups { bureauCount region { code } } }";
    const [facilitator, other] = await signIn(["facilitator-africa", "facilitator-americas"]);
    const africa = { title: "Training", delegations: null, groups: [{ bureauCount: 7, region: { code: "AFRICA" } }] };
    for (const client of [facilitator!, other!, head])
      expect(await read(client, consultationId, fields)).toEqual({ themes: [] });
    const { themes } = await read(secretariat, consultationId, "themes { id title delegations { id } }");
    expect(themes.map((theme: any) => [theme.title, theme.delegations.length])).toEqual([
      ["Training", 7],
      ["A rare wish", 4],
    ]);

    const roundTableId = conference.roundTableIds.get("africa")!;
    const agenda = "query($id: ID!) { roundTable(id: $id) { agendaVersion agendaItems { id sources { title } } } }";
    const { data } = await facilitator!.send(agenda, { id: roundTableId });
    const { agendaVersion: expectedVersion, agendaItems } = data.roundTable;
    const name = (client: Client, theme: number): Promise<any> => {
      const input = { agendaItemId: agendaItems[1].id, expectedVersion, themeIds: [themes[theme].id] };
      return client.mutate("setAgendaItemSources", input);
    };
    expect((await name(facilitator!, 0)).__typename).toBe("NotFound"); // not published yet
    await expectSuccess(
      secretariat.mutate("publishThemes", { consultationId, expectedVersion: 3, figures: "REGIONS" }),
    );
    expect((await file(3, 8)).__typename).toBe("InvalidState");
    for (const client of [facilitator!, other!, head])
      expect(await read(client, consultationId, fields)).toEqual({ themes: [africa] });
    expect((await name(head, 0)).__typename).toBe("NotEntitled");
    expect((await name(secretariat, 1)).__typename).toBe("NotFound"); // nobody else can see this theme
    await expectSuccess(name(facilitator!, 0));
    expect((await name(facilitator!, 0)).__typename).toBe("StaleVersion");
    const changed = (await head.send(agenda, { id: roundTableId })).data.roundTable;
    expect(changed.agendaItems.map(({ sources }: any) => sources)).toEqual([[], [{ title: "Training" }]]);

    // An item with sources can still be removed.
    const [{ id }] = agendaItems;
    const items = [{ id, title: "The only item", kind: "DISCUSSION" }];
    const removed = { roundTableId, expectedVersion: changed.agendaVersion, items };
    await expectSuccess(facilitator!.mutate("changeAgenda", removed));
  });
});
