import { beforeAll, describe, expect, it } from "@jest/globals";
import { createTopic, openBreakout, postIdea } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { closeWithConclusion } from "../support/follow-up.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { copiedId, copyRows } from "../support/quotas.js";
import { useServer } from "../support/server.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable;
let breakoutId: string;
let zambia: Client, kenya: Client;

const SEARCH = `query($conferenceId: ID!, $text: String!, $locale: Locale, $kind: SearchKind, $first: Int, $after: String) {
  search(conferenceId: $conferenceId, text: $text, locale: $locale) { counts { kind count }
    hits(kind: $kind, first: $first, after: $after) { totalCount pageInfo { hasNextPage endCursor } nodes {
      kind locale isByMachine paragraphId excerpt { text isMatch } recommendation { id } amendment { id } comment { id }
      idea { id delegation { id } } conclusion { id } topic { id } } } } }`;

async function search(client: Client, text: string, more = {}): Promise<any> {
  const { data, errors } = await client.send(SEARCH, { conferenceId: conference.id, text, ...more });
  expect(errors).toBeUndefined();
  return data.search;
}

/** Returns each result as its kind and its excerpt with the matches in brackets, after checking the counts. */
async function found(client: Client, text: string, more = {}): Promise<string[]> {
  const { hits, counts } = await search(client, text, more);
  for (const { kind, count } of counts) expect(hits.nodes.filter((hit: any) => hit.kind === kind)).toHaveLength(count);
  return hits.nodes.map(
    ({ kind, excerpt }: any) =>
      `${kind} ${excerpt.map(({ text, isMatch }: any) => (isMatch ? `[${text}]` : text)).join("")}`,
  );
}

async function create(client: Client, mutation: string, input: object, field: string): Promise<string> {
  return (await expectSuccess(client.mutate(mutation, input, `${field} { id }`)))[field].id;
}
const propose = (title: string, text: string) =>
  create(zambia, "proposeRecommendation", { agendaItemId: africa.agendaItemId, title, text }, "recommendation");
const comment = (body: string, more = {}) =>
  create(kenya, "postComment", { recommendationId: africa.recommendationId, body, ...more }, "comment");

beforeAll(async () => {
  const earlier = await buildConference(server, { series: "FIND", africanDelegations: 2 });
  const [text] = await server.sql("SELECT id FROM recommendation WHERE round_table_id = $1", [
    earlier.roundTableIds.get("plenary"),
  ]);
  const secretariat = await earlier.as("secretariat");
  for (const [locale, word, isConformed] of [
    ["FR", "Gazelle", true],
    ["ES", "Jirafa", false],
  ] as const) {
    const translation = { locale, title: `${word} uno`, text: `${word} dos.`, isConformed, expectedVersion: 1 };
    await expectSuccess(secretariat.mutate("fileTranslation", { recommendationId: text.id, ...translation }));
  }
  await closeWithConclusion(server, earlier.id);
  await buildConference(server, { series: "OTHER", africanDelegations: 2, state: "CLOSED" }).then(({ id }) =>
    closeWithConclusion(server, id),
  );
  conference = await buildConference(server, { series: "FIND", africanDelegations: 3 });
  africa = await openRoundTable(conference);
  [zambia, kenya] = [...africa.heads.values()] as [Client, Client];
  breakoutId = await openBreakout(africa.chair, africa.agendaItemId, { hidesNames: true });
});

describe("the search", () => {
  it.each([
    ["EN", "We trained the analysts.", "TRAINING analyst", "We [trained] the [analysts]."],
    ["EN", "Cybercrime hurts <b>us</b> on I-24/7.", "cyber 24/7 us", "[Cybercrime] hurts <b>[us]</b> on I-[24]/[7]."],
    ["FR", "L’accès aux ÉQUIPES spécialisées.", "acces équipe spécialisé", "L’[accès] aux [ÉQUIPES] [spécialisées]."],
    ["FR", "Au cœur de la sé\u00adcurité.", "coeur securite", "Au [cœur] de la [sécurité]."],
    ["ES", "¿Las investigaciones del Estado?", "investigación estado", "¿Las [investigaciones] del [Estado]?"],
    ["AR", "تدريبُ الضباط في الإدارة، فوراً", "التدريب ضباط الاداره", "[تدريبُ] [الضباط] في [الإدارة]، فوراً"],
    ["AR", "الرشوة والفساد وبالتهريب لمكافحة", "الفساد تهريب مكافحة", "الرشوة [والفساد] [وبالتهريب] [لمكافحة]"],
    ["AR", "جرائمُ الإرهـاب", "و الجريمة وللارهاب", "[جرائمُ] [الإرهـاب]"],
    [
      "EN",
      "Organised co-operation of the U.N.",
      "organized cooperation UN",
      "[Organised] [co-operation] of the [U.N].",
    ],
    ["FR", "Des lois sur un aéroport.", "l'aéroport loi", "Des [lois] sur un [aéroport]."],
  ])("finds and marks the usual forms of words in %s: %s", async (locale, body, text, marked) => {
    await postIdea(zambia, breakoutId, body, { locale });
    await comment(body);
    expect(await found(kenya, text)).toEqual([`IDEA ${marked}`, `COMMENT ${marked}`]);
  });

  it.each([
    ["AR", "وقوانينها", ["قوانين", "القانون", "بالقوانين"], []],
    ["AR", "للجنة", ["اللجنة", "لجنة", "اللجان"], []],
    ["AR", "فبالتزاماتها", ["الالتزامات", "التزام"], []],
    ["AR", "كالمنظمتين", ["منظمة", "والمنظمات"], []],
    ["AR", "وبحق", ["حق", "الحقوق"], []],
    ["AR", "كيان", ["وكيان", "الكيانات"], ["بيان"]],
    ["AR", "والمسئولية", ["مسؤولية"], []],
    ["AR", "ﺍﻟﺴﻔﻴﻨﺔ وAFRIPOL", ["سفینة", "afripol", "الـAFRIPOL"], []],
    ["EN", "decentralisation", ["de-centralization", "decentralize"], ["central"]],
    ["EN", "neighbouring centres", ["neighbor center"], []],
    ["EN", "women's programmes", ["woman program", "woman’s"], ["men"]],
    ["EN", "ransomware", ["ransom ware", "ransom-ware"], ["ware"]],
    ["FR", "travaux dʼurgence", ["travail", "l’urgence"], []],
    ["ES", "la extradicion del juez", ["extradiciones jueces"], []],
  ])("connects the forms of %s %s", async (locale, body, forms, others) => {
    const ideaId = await postIdea(zambia, breakoutId, body, { locale });
    for (const text of [...forms, ...others]) {
      const { nodes } = (await search(kenya, text, { kind: "IDEA" })).hits;
      const marked = nodes.find(({ idea }: any) => idea.id === ideaId)?.excerpt.some(({ isMatch }: any) => isMatch);
      expect([text, marked]).toEqual([text, (forms as string[]).includes(text) || undefined]);
    }
    await expectSuccess(zambia.mutate("withdrawIdea", { ideaId }));
  });

  it("finds texts and amendments by their symbols and, on request, by their proposers", async () => {
    const recommendationId = await propose("Rivers", "Guards crocodiles.");
    const [{ symbol, number, paragraphId }] = await server.sql(
      `SELECT symbol, r.number, paragraph_id AS "paragraphId" FROM recommendation r
       JOIN recommendation_version v ON v.recommendation_id = r.id JOIN recommendation_paragraph ON version_id = v.id
       WHERE r.id = $1`,
      [recommendationId],
    );
    const change = { recommendationId, expectedVersion: 1, kind: "REPLACE", paragraphId, text: "Feeds crocodiles." };
    await create(kenya, "proposeAmendment", change, "amendment");
    const both = ["TEXT Rivers", "AMENDMENT Feeds crocodiles."];
    for (const text of [symbol, symbol.toLowerCase(), `R.${number}`, `r ${number}`, `(${symbol}/Corr.1)`])
      expect(await found(kenya, text)).toEqual(both);
    expect(await found(kenya, `${symbol}/A.1`)).toEqual([both[1]]);
    expect(await found(kenya, `R${number} feeding`)).toEqual(["AMENDMENT [Feeds] crocodiles."]);
    for (const text of [`${symbol}0`, `${symbol}/A.2`]) expect(await found(kenya, text)).toEqual([]);
    expect(await found(await conference.as("head-ca"), symbol)).toEqual([]);

    for (const name of ["Zambia", "la Zambie", "Republic of Zambia", "لزامبيا"])
      expect(await found(kenya, `crocodile ${name}`)).toEqual(["TEXT Guards [crocodiles]."]);
    expect(await found(kenya, "Kenya's crocodiles")).toEqual(["AMENDMENT Feeds [crocodiles]."]);
    for (const name of ["Kenya", "Kenia", "كينيا"]) {
      const { nodes } = (await search(kenya, name, { kind: "AMENDMENT" })).hits;
      expect([name, JSON.stringify(nodes)]).toEqual([name, expect.stringContaining("Feeds crocodiles.")]);
    }
    expect(await found(await conference.as("head-ca"), "Zambia")).toEqual([]);
    await postIdea(zambia, breakoutId, "Crocodiles");
    expect((await search(kenya, "Zambia", { kind: "IDEA" })).hits.totalCount).toBe(0);
  });

  it("finds topics in all their languages, until they are deleted", async () => {
    const topicId = await createTopic(africa.chair, breakoutId, "Stolen camels");
    await expectSuccess(africa.chair.mutate("renameIdeaTopic", { topicId, locale: "FR", title: "Chameaux volés" }));
    expect(await found(kenya, "chameau")).toEqual(["TOPIC [Chameaux] volés"]);
    expect((await search(kenya, "camel")).hits.nodes).toMatchObject([{ topic: { id: topicId } }]);
    expect(await found(await conference.as("head-ca"), "camel")).toEqual([]);
    await expectSuccess(africa.chair.mutate("deleteIdeaTopic", { topicId }));
    expect(await found(kenya, "camel")).toEqual([]);
  });

  it("finds the translations that readers get, exactly where the original can be read", async () => {
    const translate = (id: string, original: string, text: string, isByMachine = true) =>
      server.sql(
        `INSERT INTO translation (subject_id, part, locale, is_by_machine, round_table_id, text, original, original_locale)
         VALUES ($1, '', 'FR', $2, $3, $4, $5, 'EN')`,
        [id, isByMachine, africa.id, text, original],
      );
    const ideaId = await postIdea(zambia, breakoutId, "Frogs");
    const commentId = await comment("Frogs", { locale: "EN" });
    const topicId = await createTopic(africa.chair, breakoutId, "Frogs");
    for (const id of [ideaId, commentId, topicId, africa.recommendationId]) await translate(id, "Frogs", "Grenouilles");
    const find = (text: string, client = kenya) => found(client, text);
    expect(await find("grenouille")).toEqual(["IDEA [Grenouilles]", "COMMENT [Grenouilles]", "TOPIC [Grenouilles]"]);
    expect((await search(kenya, "grenouille")).hits.nodes[0]).toMatchObject({ locale: "FR", isByMachine: true });
    expect(await find("grenouille", await conference.as("observer-africa"))).toEqual([
      "IDEA [Grenouilles]",
      "TOPIC [Grenouilles]",
    ]);
    expect(await find("grenouille", await conference.as("head-ca"))).toEqual([]);

    await translate(ideaId, "Frogs", "Rainettes", false);
    await expectSuccess(africa.chair.mutate("renameIdeaTopic", { topicId, locale: "FR", title: "Rainettes" }));
    await expectSuccess(kenya.mutate("editComment", { commentId, body: "Toads" }));
    expect(await find("grenouille")).toEqual([]);
    expect(await find("rainette")).toEqual(["IDEA [Rainettes]", "TOPIC [Rainettes]"]);
    await expectSuccess(zambia.mutate("editIdea", { ideaId, kind: "REQUEST", body: "Toads", locale: "EN" }));
    expect(await find("rainette")).toEqual(["TOPIC [Rainettes]"]);
  });

  it("finds a text once, by its title and its current paragraphs in all languages", async () => {
    const recommendationId = await propose("Zebra crossings", "Urges ostriches.\n\nInvites lions and hippos.");
    const translation = {
      recommendationId,
      expectedVersion: 1,
      locale: "FR",
      title: "Zèbres",
      text: "Autruches.\n\nInvite les lions.",
      isConformed: false,
    };
    await expectSuccess((await conference.as("secretariat")).mutate("fileTranslation", translation));
    expect(await found(kenya, "zebre")).toEqual(["TEXT [Zèbres]"]);
    expect(await found(kenya, "zebra ostrich lion hippo")).toEqual(["TEXT Invites [lions] and [hippos]."]);
    expect(await found(kenya, "lions", { locale: "FR" })).toEqual(["TEXT Invite les [lions]."]);
    expect(await found(kenya, "lions penguins")).toEqual([]);
    const [hit] = (await search(kenya, "lions")).hits.nodes;
    expect(hit).toMatchObject({ locale: "EN", recommendation: { id: recommendationId }, conclusion: null });

    const change = {
      recommendationId,
      expectedVersion: 1,
      kind: "REPLACE",
      paragraphId: hit.paragraphId,
      text: "Invites walruses.",
    };
    const amendmentId = await create(kenya, "proposeAmendment", change, "amendment");
    await expectSuccess(
      (await conference.as("secretariat")).mutate("fileAmendmentTranslation", {
        amendmentId,
        locale: "FR",
        text: "Invite les morses.",
      }),
    );
    expect([await found(kenya, "walrus"), await found(kenya, "morse")]).toEqual([
      ["AMENDMENT Invites [walruses]."],
      ["AMENDMENT Invite les [morses]."],
    ]);
    await comment("Walruses?", { recommendationId });
    await expectSuccess(africa.chair.mutate("removeRecommendation", { recommendationId }));
    for (const text of ["zebra", "lions", "walrus"]) expect(await found(africa.chair, text)).toEqual([]);
  });

  it("finds only the current wording, and nothing that was withdrawn", async () => {
    const recommendationId = await propose("Birds", "Counts parrots.");
    const [ideaId, commentId] = [await postIdea(zambia, breakoutId, "Parrots"), await comment("Parrots")];
    expect(await found(kenya, "parrot")).toHaveLength(3);
    for (const [index, body] of ["Toucans", "Pelicans"].entries()) {
      await expectSuccess(zambia.mutate("editIdea", { ideaId, kind: "REQUEST", body, locale: "EN" }));
      await expectSuccess(kenya.mutate("editComment", { commentId, body }));
      await expectSuccess(
        zambia.mutate("reviseRecommendation", { recommendationId, expectedVersion: index + 1, text: body }),
      );
    }
    for (const text of ["parrot", "toucan"]) expect(await found(kenya, text)).toEqual([]);
    expect(await found(kenya, "pelican")).toEqual(["TEXT [Pelicans]", "IDEA [Pelicans]", "COMMENT [Pelicans]"]);
    await expectSuccess(zambia.mutate("withdrawIdea", { ideaId }));
    await expectSuccess(kenya.mutate("withdrawComment", { commentId }));
    expect(await found(kenya, "pelican")).toEqual(["TEXT [Pelicans]"]);
  });

  it("shows and counts only what the viewer may read, and no hidden author", async () => {
    await propose("Cats", "Feeds leopards.");
    await postIdea(zambia, breakoutId, "Leopards");
    await comment("Leopards inside");
    await comment("Leopards in public", { audience: "PUBLIC" });
    const everybody = ["TEXT Feeds [leopards].", "IDEA [Leopards]", "COMMENT [Leopards] in public"];
    expect(await found(kenya, "leopards")).toEqual([...everybody, "COMMENT [Leopards] inside"]);
    expect(await found(await conference.as("observer-africa"), "leopards")).toEqual(everybody);
    for (const ref of ["head-ca", "facilitator-plenary"])
      expect(await found(await conference.as(ref), "leopards")).toEqual([]);
    expect((await search(kenya, "leopards", { kind: "IDEA" })).hits.nodes).toMatchObject([
      { idea: { delegation: null } },
    ]);
    expect((await found(kenya, "Zambia")).filter((hit) => !hit.startsWith("TEXT"))).toEqual([]);
    expect(await search(await server.administrator(), "leopards")).toBeNull();
  });

  it("finds the conclusions of earlier editions, without draft translations and without their other texts", async () => {
    const observer = await conference.as("observer-africa");
    const marked = "Grant [frontline] officers access.";
    expect(await found(observer, "frontline")).toEqual([`TEXT ${marked}`, `CONCLUSION ${marked}`]);
    expect(await found(observer, "gazelle uno")).toEqual(["CONCLUSION [Gazelle] dos."]);
    expect(await found(observer, "uno")).toEqual(["CONCLUSION Gazelle [uno]"]);
    expect(await found(observer, "jirafa")).toEqual([]);
  });

  it("cuts a long text around its matches, and has pages", async () => {
    const filler = "Some other words follow here. ".repeat(40);
    await comment(`One otter. ${filler}An otter met a beaver. ${filler}`);
    const [excerpt] = await found(kenya, "beaver otter");
    expect(excerpt).toMatch(/^COMMENT … \w.{40,70} An \[otter\] met a \[beaver\]\. .{140,190}\w …$/);
    for (const body of ["Otter 2", "Otter 3"]) await comment(body);
    await postIdea(zambia, breakoutId, "Otter 4");
    const first = (await search(kenya, "otter", { first: 2 })).hits;
    const second = (await search(kenya, "otter", { first: 2, after: first.pageInfo.endCursor })).hits;
    expect([first, second]).toMatchObject(
      [true, false].map((hasNextPage) => ({ totalCount: 4, pageInfo: { hasNextPage } })),
    );
    expect([...first.nodes, ...second.nodes]).toEqual((await search(kenya, "otter")).hits.nodes);
  });

  it("answers with the longest comments, and refuses to read them ten times", async () => {
    const others = (n: number) =>
      Array.from({ length: 700 }, (_, index) => `q${(n * 700 + index).toString(36)}`).join(" ");
    const id = await comment(`${others(0)} badgers`);
    await copyRows(server, "comment", `r.id = '${id}'`, [1, 99], {
      id: copiedId("r.id"),
      body: "(SELECT string_agg('q' || to_hex(n * 700 + i), ' ') FROM generate_series(1, 700) i) || ' badgers'",
    });
    const { nodes } = (await search(kenya, "badger", { first: 100 })).hits;
    expect(nodes.map(({ excerpt }: any) => excerpt.at(-1))).toEqual(
      Array(100).fill({ text: "badgers", isMatch: true }),
    );
    const pages = Array.from({ length: 10 }, (_, index) => `page${index}: hits(first: 100) { totalCount }`).join(" ");
    const { errors } = await kenya.send(`query($id: ID!) { search(conferenceId: $id, text: "badger") { ${pages} } }`, {
      id: conference.id,
    });
    expect(errors![0]).toMatchObject({ extensions: { code: "LIMIT_EXCEEDED" } });
  });

  it("takes operators as text, and names what is wrong with a search", async () => {
    for (const text of ["!", "x' | 'y:* & (\\", "%_ <-> 😀"]) expect(await found(kenya, text)).toEqual([]);
    for (const [text, message] of [
      [" ", "empty"],
      ["x".repeat(201), "200 characters"],
      ["a b c d e f g h i j k l m", "12 words"],
    ]) {
      const { errors } = await kenya.send(SEARCH, { conferenceId: conference.id, text });
      expect(errors).toMatchObject([
        { message: expect.stringContaining(message!), extensions: { code: "BAD_USER_INPUT" } },
      ]);
    }
  });
});
