import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openConsultation, submitAnswer } from "../support/consultation.js";
import { delegationsOf, joinDelegation } from "../support/delegations.js";
import { closeWithConclusion, planAction, report } from "../support/follow-up.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, forward } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";

const FIELDS = "text agency dueOn status version";

describe("the follow-up of conclusions", () => {
  const server = useServer();
  /** The 15th conference is over. At the 16th there are Zambia and Kenya, but not Nigeria. */
  let fifteenth: TestConference;
  let sixteenth: TestConference;
  /** A conclusion of the 15th that began as a regional text. */
  let conclusionId: string;
  let nigeria: Client;
  let kenya: Client;

  beforeAll(async () => {
    const options = { series: "ACTION", furtherDelegates: ["ALTERNATE", "ADVISER"] };
    fifteenth = await buildConference(server, {
      ...options,
      number: 15,
      africanDelegations: 11,
      organisation: "River Watch",
    });
    sixteenth = await buildConference(server, { ...options, number: 16, africanDelegations: 2 });
    const africa = await openRoundTable(fifteenth);
    await consult(africa);
    const plenaryChair = await fifteenth.as("facilitator-plenary");
    await expectSuccess(
      plenaryChair.execute("OpenRoundTable", { roundTableId: fifteenth.roundTableIds.get("plenary") }),
    );
    await adopt(africa);
    const copy = await forward({ plenaryId: fifteenth.roundTableIds.get("plenary")!, plenaryChair }, africa);
    conclusionId = await closeWithConclusion(server, fifteenth.id, copy);
    nigeria = africa.heads.get("head-ng")!;
    kenya = await sixteenth.as("head-ke");
  }, 60_000);

  /** Five of the African bureaus mention a theme, from which the first item of their round table originates. */
  async function consult(africa: OpenRoundTable): Promise<void> {
    const secretariat = await fifteenth.as("secretariat");
    const consultationId = await openConsultation(secretariat, fifteenth.id);
    const refs = ["ng", "ke", "gh", "tz", "ug"];
    for (const ref of refs) await submitAnswer(africa.heads.get(`head-${ref}`)!, consultationId);
    await expectSuccess(secretariat.mutate("closeConsultation", { consultationId }));
    const delegations = await delegationsOf(secretariat, fifteenth);
    const themes = [{ title: "Training", delegationIds: refs.map((ref) => delegations.get(ref)!.id) }];
    const filed = { consultationId, expectedVersion: 1, themes };
    const fields = "consultation { themes { id } }";
    const { consultation } = await expectSuccess(secretariat.mutate("fileThemes", filed, fields));
    await expectSuccess(
      secretariat.mutate("publishThemes", { consultationId, expectedVersion: 2, figures: "REGIONS" }),
    );
    const { agendaItemId } = africa;
    const sources = { agendaItemId, expectedVersion: 1, themeIds: [consultation.themes[0].id] };
    await expectSuccess(secretariat.mutate("setAgendaItemSources", sources));
  }

  const read = async (client: Client, id: string, fields: string): Promise<any> => {
    const { data, errors } = await client.send(`query($id: ID!) { conference(id: $id) { ${fields} } }`, { id });
    expect(errors).toBeUndefined();
    return data.conference;
  };

  it("leads in one query from the answer of a bureau to the progress report of its country", async () => {
    await report(nigeria, await planAction(nigeria, conclusionId, "Train officers"), "SECRETARIAT", "All are trained.");
    const { consultations } = await read(
      nigeria,
      fifteenth.id,
      `consultations { myAnswer { parts { text } } themes { title agendaItems { position recommendations { id state }
         conclusions { id title actions { edges { node { text reports { text } } } } } } } }`,
    );
    expect(consultations).toEqual([
      {
        myAnswer: { parts: [{ text: "More training." }] },
        themes: [
          {
            title: "Training",
            agendaItems: [
              {
                position: 1,
                recommendations: [{ id: expect.not.stringMatching(conclusionId), state: "FORWARDED" }],
                conclusions: [
                  {
                    id: conclusionId,
                    title: "Africa access",
                    actions: { edges: [{ node: { text: "Train officers", reports: [{ text: "All are trained." }] } }] },
                  },
                ],
              },
            ],
          },
        ],
      },
    ]);
    // The item belongs to a round table that does not admit Canada.
    const canada = await read(
      await fifteenth.as("head-ca"),
      fifteenth.id,
      "consultations { themes { agendaItems { id } } }",
    );
    expect(canada.consultations).toEqual([{ themes: [{ agendaItems: [] }] }]);
  });

  it("shows actions and reports to those for whom the newest report is, and computes all numbers from them", async () => {
    const head = await fifteenth.as("head-gh");
    const actions = new Map<string, string>();
    for (const [text, ...audiences] of [
      ["planned"],
      ["hidden", "SECRETARIAT"],
      ["regional", "ALL", "SECRETARIAT", "REGION"],
      ["public", "REGION", "SECRETARIAT", "ALL"],
      ["hidden again", "ALL", "SECRETARIAT"],
    ] as const) {
      const id = await planAction(head, conclusionId, text);
      actions.set(id, text);
      for (const audience of audiences) await report(head, id, audience);
    }
    const everything = {
      planned: [],
      hidden: ["SECRETARIAT"],
      regional: ["REGION", "SECRETARIAT", "ALL"],
      public: ["ALL", "SECRETARIAT", "REGION"],
      "hidden again": ["SECRETARIAT", "ALL"],
    };
    const inRegion = { regional: ["REGION", "ALL"], public: ["ALL", "REGION"] };
    const elsewhere = { public: ["ALL"] };
    const people: [TestConference, string, object][] = [
      ...["head-gh", "alternate-gh", "adviser1-gh", "secretariat"].map((ref): [TestConference, string, object] => [
        fifteenth,
        ref,
        everything,
      ]),
      [fifteenth, "head-tz", inRegion],
      [fifteenth, "head-ca", elsewhere],
      [fifteenth, "head-org", elsewhere],
      ...["facilitator-africa", "observer-africa"].map((ref): [TestConference, string, object] => [fifteenth, ref, {}]),
      [sixteenth, "secretariat", everything],
      // Ghana is not at the 16th, so it belongs to no region there.
      [sixteenth, "adviser1-ke", elsewhere],
      [sixteenth, "facilitator-africa", {}],
    ];
    const counts = "countryCount actingCountryCount plannedCount inProgressCount doneCount droppedCount";
    const fields = `followUp { number progress { ${counts} } conclusions { id progress { ${counts} }
      actions { totalCount edges { node { id text status country { code } reports { audience text } } } } } }`;
    for (const [conference, ref, expected] of people) {
      const client = await conference.as(ref);
      const { followUp } = await read(client, conference.id, fields);
      const edition = followUp.find(({ number }: any) => number === 15);
      const [conclusion] = edition?.conclusions ?? [];
      const all = (conclusion?.actions.edges ?? []).map(({ node }: any) => node);
      const ghana = all.filter(({ country }: any) => country.code === "GH");
      const seen = ghana.map(({ text, reports }: any) => [text, reports.map(({ audience }: any) => audience)]);
      expect([ref, Object.fromEntries(seen)]).toEqual([ref, expected]);

      const inProgress = all.filter(({ status }: any) => status === "IN_PROGRESS").length;
      const sum = (name: string): number =>
        (conclusion?.progress ?? []).reduce((total: number, one: any) => total + one[name], 0);
      expect([ref, sum("plannedCount"), sum("inProgressCount")]).toEqual([ref, all.length - inProgress, inProgress]);
      expect(sum("actingCountryCount")).toBe(new Set(all.map(({ country }: any) => country.code)).size);
      expect(edition?.progress).toEqual(conclusion?.progress);
      expect(conclusion?.actions.totalCount).toBe(edition && all.length);

      const ids = [...actions.keys()];
      const { data } = await client.send("query($ids: [ID!]!) { nodes(ids: $ids) { id } }", { ids });
      const nodes = data.nodes.flatMap((node: any) => (node ? [actions.get(node.id)] : []));
      expect([ref, nodes.sort()]).toEqual([ref, Object.keys(expected).sort()]);
    }
  });

  it("is the task of the people at the newest conference of a country", async () => {
    const plan = async (client: Client, id = conclusionId): Promise<string> =>
      (await client.mutate("planAction", { conclusionId: id, text: "Review the law" })).reason ?? "planned";
    const [before, now] = [await fifteenth.as("head-ke"), kenya];
    expect([await plan(before), await plan(now), await plan(nigeria)]).toEqual(["NEWER_EDITION", "planned", "planned"]);
    const rights = await Promise.all(
      [before, nigeria].map((client) => read(client, fifteenth.id, "mayReportProgress state")),
    );
    expect(rights).toEqual([false, true].map((mayReportProgress) => ({ mayReportProgress, state: "CLOSED" })));

    const actionId = await planAction(now, conclusionId, "Open a desk");
    await report(now, actionId, "ALL");
    const answers = async (client: Client): Promise<string[]> => {
      const changed = { actionId, text: "Other words", expectedVersion: 1 };
      const reported = { actionId, status: "DONE", audience: "ALL" };
      return [
        (await client.mutate("changeAction", changed)).reason,
        (await client.mutate("reportProgress", reported)).reason,
      ];
    };
    expect(await answers(before)).toEqual(["NEWER_EDITION", "NEWER_EDITION"]);
    await joinDelegation(await sixteenth.as("secretariat"), sixteenth, "ke"); // does not let it act for the country
    const others = ["adviser1-ke", "secretariat", "head-zm"];
    for (const ref of others)
      expect([ref, ...(await answers(await sixteenth.as(ref)))]).toEqual([
        ref,
        "DELEGATION_OFFICE",
        "DELEGATION_OFFICE",
      ]);
    const sees = async (client: Client): Promise<boolean> =>
      (await client.send("query($id: ID!) { node(id: $id) { id } }", { id: actionId })).data.node !== null;
    expect([await sees(before), await sees(now)]).toEqual([true, true]);
    await report(now, actionId, "SECRETARIAT");
    expect([await sees(before), await sees(now)]).toEqual([false, true]);
    for (const client of [before, await sixteenth.as("head-zm"), await sixteenth.as("facilitator-africa")])
      expect(await answers(client)).toEqual(["NOT_FOUND", "NOT_FOUND"]);

    // The people of the 15th see nothing of the 16th, and nobody can act on a text that is not a conclusion.
    const later = await closeWithConclusion(server, sixteenth.id);
    expect([await plan(now, later), await plan(nigeria, later)]).toEqual(["planned", "NOT_FOUND"]);
    const { followUp } = await read(now, sixteenth.id, "followUp { number conclusions { myActions { text } } }");
    expect(followUp.map(({ number }: any) => number)).toEqual([16, 15]);
    expect(followUp[1].conclusions[0].myActions).toEqual([{ text: "Review the law" }, { text: "Open a desk" }]);
    const [draft] = await server.sql(
      "SELECT id FROM recommendation WHERE state = 'PROPOSED' AND round_table_id = ANY($1)",
      [[...sixteenth.roundTableIds.values()]],
    );
    expect(await plan(now, draft.id)).toBe("NOT_FOUND");
  });

  it("loses no words of a colleague, repeats nothing after a retry, and leaves no events", async () => {
    const countEvents = async (): Promise<string> =>
      (await server.sql("SELECT count(*) FROM live_event WHERE topic_id = ANY($1)", [[fifteenth.id, sixteenth.id]]))[0]
        .count;
    const before = await countEvents();
    const input = { conclusionId, text: "Train judges", dueOn: "2020-01-31", idempotencyKey: "judges" };
    const planned = await Promise.all([1, 2].map(() => nigeria.mutate("planAction", input, `action { id ${FIELDS} }`)));
    expect(planned[0]).toEqual(planned[1]);
    const { id: actionId, ...action } = planned[0].action;
    expect(action).toEqual({ text: "Train judges", agency: null, dueOn: "2020-01-31", status: "PLANNED", version: 1 });

    const change = (values: object): Promise<any> =>
      mutateTwice(nigeria, "changeAction", { actionId, expectedVersion: 1, ...values }, `action { ${FIELDS} }`);
    const changed = { text: "Train judges and officers", agency: "Ministry of Justice" };
    for (const result of [await change(changed), await change(changed)])
      expect(result.action).toEqual({ ...changed, dueOn: "2020-01-31", status: "PLANNED", version: 2 });
    expect(await change({ text: "Train nobody" })).toMatchObject({
      __typename: "StaleVersion",
      objects: [{ __typename: "Action", id: actionId }],
    });

    const done = { actionId, status: "DONE", audience: "REGION", idempotencyKey: "done" };
    const fields = "action { status version reports { status text audience } }";
    const reports = [{ status: "DONE", text: null, audience: "REGION" }];
    for (const result of await Promise.all([1, 2].map(() => nigeria.mutate("reportProgress", done, fields))))
      expect(result.action).toEqual({ status: "DONE", version: 2, reports });
    const other = await nigeria.mutate("reportProgress", { ...done, status: "DROPPED" });
    expect(other.__typename).toBe("IdempotencyConflict");
    expect(await countEvents()).toBe(before);
  });
});
