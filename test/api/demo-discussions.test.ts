import { expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import { tasksOf } from "../support/translation-desk.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer({ DEMO: "on" });

it("the demo has an open breakout, comments on paragraphs, positions, and the reports of four regions", async () => {
  const zambia = await server.signIn("demo-delegate-zm");
  const { data, errors } = await zambia.send(`{ conferences { nodes { id roundTables {
    priorityTable { reports { name answerCount } rows { title total } }
    agendaItems { showsPriorityTable breakout { isOpen ideas { nodes { supportCount } } topics { ideaCount } }
      recommendations { amendments { supporterIds opponentIds } comments { nodes { quote anchorState } } } } } } } }`);
  expect(errors).toBeUndefined();
  const [{ id, roundTables }] = data.conferences.nodes;
  const [africa, plenary] = roundTables;
  const { isOpen, ideas, topics } = africa.agendaItems[1].breakout;
  expect([isOpen, ideas.nodes.length, ideas.nodes[0], topics.length]).toEqual([true, 12, { supportCount: 16 }, 4]);
  expect(africa.agendaItems[4].recommendations[0].comments.nodes[0]).toEqual({
    quote: "at any hour",
    anchorState: "PRESENT",
  });
  const { amendments } = africa.agendaItems[3].recommendations[0];
  expect(amendments.map(({ supporterIds }: any) => supporterIds.length)).toEqual([11, 7, 9, 3]);
  expect(amendments.map(({ opponentIds }: any) => opponentIds.length)).toEqual([0, 3, 0, 5]);
  expect(plenary.agendaItems[5].showsPriorityTable).toBe(true);
  expect(plenary.priorityTable.reports.map(({ answerCount }: any) => answerCount)).toEqual([30, 33, 42, 14]);
  expect(plenary.priorityTable.rows[0]).toEqual({ title: "Cybercrime units", total: 83 });
  expect(await server.sql("SELECT FROM ranking_answer WHERE cardinality(topic_ids) NOT BETWEEN 1 AND 3")).toEqual([]);
  expect((await verifiedTrail(server, id)).findings).toEqual([]);
});

it("the translator of Africa finds nothing left to translate", async () => {
  const translator = await server.signIn("demo-translator-africa");
  const { translationDesks } = (await translator.send("{ translationDesks { roundTableId title } }")).data;
  expect(translationDesks).toMatchObject([{ title: "Regional round table: Africa" }]);
  expect(await tasksOf(translator, translationDesks[0].roundTableId, null)).toEqual([]);
  const query = `query ($id: ID!) { roundTable(id: $id) { agendaItems {
    breakout { ideas { nodes { body translations(locale: EN) { text isOutdated } } } } } } }`;
  const { data } = await (
    await server.signIn("demo-delegate-zm")
  ).send(query, { id: translationDesks[0].roundTableId });
  expect(data.roundTable.agendaItems[1].breakout.ideas.nodes[1]).toEqual({
    body: "Des terminaux solaires ont relié quatre postes isolés en un an.",
    translations: [{ text: "Solar terminals connected four remote posts in one year.", isOutdated: false }],
  });
});

it("each conference of the demo has its own content in its audit trail", async () => {
  const conferences = await server.sql("SELECT id FROM conference");
  expect(conferences.length).toBeGreaterThan(1);
  for (const { id } of conferences) {
    const { findings, notes } = await verifiedTrail(server, id);
    expect([...findings, ...notes.filter((note) => note.includes("not proved"))]).toEqual([]);
  }
});
