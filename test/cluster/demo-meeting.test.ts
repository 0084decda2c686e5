// Covers: data/ server/ domain/conference-import/ extensions/rehearsal/demo/ clients/rehearsal/
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { languageOf } from "../../clients/rehearsal/demo/languages.js";
import { Visitor } from "../support/demo-meeting.js";
import { eventually } from "../support/eventually.js";
import { useProductionServer } from "../support/production-server.js";
import { type TestServer, useServer } from "../support/server.js";
import { step } from "../support/step.js";
import { tasksOf } from "../support/translation-desk.js";

const FAST = { demoSecond: 100, checkDemoAudience: 50, demoIdle: 2_000, demoAbsence: 2_000 };
const LONG = 600_000;
const post = (server: TestServer, path: string, headers = {}) =>
  fetch(new URL(path, server.url), { method: "POST", headers });
const problemsOf = (server: TestServer) => server.logged.filter((line) => line.includes("live meeting"));

/** Waits until the server gets no requests any more. It logs each one. */
async function untilQuiet(server: TestServer): Promise<void> {
  const isQuiet = async () => {
    const before = server.logged.length;
    await sleep(3_000);
    return server.logged.length === before;
  };
  await eventually(isQuiet, 120_000, "silence");
}

describe("the live meeting of the demo", () => {
  const server = useServer({ DEMO: "on" }, FAST);
  const demoCount = async () =>
    (await server.sql("SELECT FROM conference c JOIN series s ON s.id = c.series_id WHERE s.code = 'DEMO'")).length;
  const playedPlenary = async () =>
    ((await (await fetch(new URL("/demo/meeting", server.url))).json()) as any).plenaryId;

  it("does not begin for another site, an unknown role or a GET", async () => {
    expect((await post(server, "/demo/hall/en", { origin: "https://example.org" })).status).toBe(403);
    expect((await post(server, "/demo/administrator/en")).status).toBe(404);
    expect((await fetch(new URL("/demo/hall/en", server.url))).status).toBe(404);
    expect([await demoCount(), await playedPlenary()]).toEqual([0, null]);
  });

  it(
    "plays while somebody watches, from the split to the end of the meeting, and can be repeated",
    async () => {
      const [hall, desk] = await Promise.all([
        Visitor.enter(server, "hall", "fr"),
        Visitor.enter(server, "secretariat", "fr"),
      ]);
      let watch = hall.follow();

      await step("two clicks at once begin one meeting, dated around today and marked as invented", async () => {
        expect([desk.conferenceId, await playedPlenary()]).toEqual([hall.conferenceId, hall.plenaryId]);
        const query = "query ($id: ID!) { conference(id: $id) { title isDemo state startsOn endsOn } }";
        const { conference } = (await desk.client.send(query, { id: desk.conferenceId })).data;
        expect(conference).toMatchObject({
          title: expect.stringContaining("(fictive)"),
          isDemo: true,
          state: "IN_SESSION",
        });
        const today = new Date().toISOString().slice(0, 10);
        expect([conference.startsOn <= today, today <= conference.endsOn]).toEqual([true, true]);
      });

      await step("the staff have the access codes of 0.4.0, and Africa's translator has a desk there", async () => {
        for (const ref of ["facilitator-plenary", "facilitator-europe", "translator-plenary"])
          await server.signIn(`demo-live-2-${ref}`);
        const translator = await server.signIn("demo-live-2-translator-africa");
        const query = "query ($id: ID!) { translationDesk(roundTableId: $id) { __typename } }";
        expect((await translator.send(query, { id: hall.roundTableId })).data.translationDesk).not.toBeNull();
      });

      await step("the clock of the plan takes the regions to a text", async () => {
        const { regionalItems } = (await desk.inPlenary.read()).item;
        expect(regionalItems).toMatchObject(Array(5).fill({ breakout: { plan: { ideaMinutes: 1 } } }));
        await desk.inPlenary.endTimeForIdeas();
        const text = await hall.until("a decision", ({ agendaItems }) =>
          agendaItems[0].recommendations.find(({ state }: any) => state === "FORWARDED"),
        );
        expect(text.currentVersion.text).toContain("dans un délai de 48 heures");
        expect(text.ballots).toMatchObject([{ turnout: { voted: 11 }, decision: { outcome: "ADOPTED" } }]);
      });

      await step("delegations write and read in their own languages, and everything is translated", async () => {
        const isTranslated = ({ translations }: any) => translations.length === 3;
        const { breakout } = await hall.until(
          "translations",
          ({ agendaItems: [first] }) => first.breakout.ideas.nodes.every(isTranslated) && first,
        );
        const ideas: any[] = breakout.ideas.nodes;
        expect(ideas.map(({ locale }) => locale)).toEqual(ideas.map((one) => languageOf(one.delegation.country.code)));
        expect(new Set(ideas.map(({ locale }) => locale)).size).toBeGreaterThanOrEqual(3);
        const inFrench = ideas.map(
          ({ body, translations }) => translations.find((one: any) => one.locale === "FR")?.text ?? body,
        );
        expect(inFrench).toContain("Les postes isolés sont privés de courant plusieurs heures par jour.");
        const query = "query ($id: ID!) { translationDesk(roundTableId: $id) { languages { readerCount } } }";
        const { languages } = (await desk.client.send(query, { id: desk.roundTableId })).data.translationDesk;
        expect(languages.reduce((sum: number, { readerCount }: any) => sum + readerCount, 0)).toBe(11);
      });

      await step("bilateral meetings have tables, and countries have reported on the last conclusion", async () => {
        const query = `query ($id: ID!) { conference(id: $id) {
          bilateralArrangement { __typename } followUp { conclusions { actions(first: 100) { nodes { id } } } }
        } }`;
        const read = async () => (await desk.client.send(query, { id: desk.conferenceId })).data.conference;
        await eventually(async () => (await sleep(300), (await read()).bilateralArrangement !== null), 120_000);
        const conclusions = (await read()).followUp.flatMap((edition: any) => edition.conclusions);
        expect(conclusions[0].actions.nodes).toHaveLength(41);
        const zambia = await Visitor.enter(server, "delegate", "fr");
        const meetings = "query ($id: ID!) { conference(id: $id) { bilateralRequests { table } } }";
        const { bilateralRequests } = (await zambia.client.send(meetings, { id: desk.conferenceId })).data.conference;
        expect(bilateralRequests).toEqual(Array(2).fill({ table: expect.any(Number) }));
      });

      await step("the plenary joins priorities, settles the twins, endorses together and ends", async () => {
        const ended = await desk.inPlenary.until("the end", (plenary) => plenary.state === "CLOSED" && plenary, LONG);
        expect(ended.agendaItems).toHaveLength(1);
        const [{ priorityTable, recommendations, regionalItems }] = ended.agendaItems;
        // Only the hall screen of Africa has an appointment.
        expect(regionalItems.flatMap(({ roundTable }: any) => roundTable.appointments)).toEqual([{ role: "OBSERVER" }]);
        const joined = priorityTable.rows.filter(({ isArranged }: any) => isArranged);
        expect(joined.map(({ cells }: any) => cells.filter(Boolean).length).sort()).toEqual([2, 2, 2, 3]);
        // Of 25 different ideas, nine have become four rows.
        expect(new Set(priorityTable.rows.map(({ title }: any) => title)).size).toBe(20);
        const endorsed: any[] = recommendations.filter(({ state }: any) => state === "ENDORSED");
        const story = endorsed.map(({ currentVersion, ballots }) => [
          /délai de (.+)\./.exec(currentVersion.text)![1],
          ...ballots.map(({ mode, amendment, decision }: any) => `${amendment ? "change" : mode} ${decision.outcome}`),
        ]);
        expect(story.sort()).toEqual([
          ["48 heures", "change NOT_ADOPTED", "CONSENSUS ADOPTED"],
          ["deux ans", "CONSENSUS NO_CONSENSUS", "change ADOPTED", "CONSENSUS ADOPTED"],
          ["douze mois", "CONSENSUS ADOPTED"],
          ["six mois", "CONSENSUS ADOPTED"],
        ]);
        expect(endorsed.at(-1).ballots[0]).toMatchObject({ mode: "RECORDED", turnout: { voted: 48 } });
        const together = endorsed.map(({ ballots }) => ballots.find(({ amendment }: any) => !amendment));
        for (const { declaredAt } of together)
          expect(together.every(({ openedAt }) => openedAt < declaredAt)).toBe(true);
        expect(problemsOf(server)).toEqual([]);
      });

      await step("a later visitor with another language gets a new meeting, and the old one stays", async () => {
        watch.stop();
        await untilQuiet(server);
        const next = await Visitor.enter(server, "hall", "ar");
        watch = next.follow();
        expect(next.conferenceId).not.toBe(hall.conferenceId);
        await (await Visitor.enter(server, "secretariat", "ar")).inPlenary.endTimeForIdeas();
        await next.until(
          "an Arabic text",
          ({ agendaItems }) => agendaItems[0].recommendations[0]?.currentVersion.originalLocale === "AR",
        );
        expect((await hall.read()).agendaItems[0].recommendations).toMatchObject([{ state: "FORWARDED" }]);
        expect(await demoCount()).toBe(3);
        const chair = await Visitor.enter(server, "facilitator", "es");
        expect(chair.conferenceId).toBe(next.conferenceId);
        // Without its hall screen, the meeting has no entrance to watch it.
        await chair.client.mutate("openHallScreen", { roundTableId: chair.roundTableId, replace: true });
        expect((await Visitor.enter(server, "hall", "es")).conferenceId).not.toBe(next.conferenceId);
        watch.stop();
      });
    },
    LONG,
  );
});

describe("the simulated delegations", () => {
  const server = useServer({ DEMO: "on" }, FAST);

  it(
    "follow a visitor who has taken the chair, answer a delegate, and rest while nobody watches",
    async () => {
      const chair = await Visitor.enter(server, "chair");
      const chairing = chair.follow();
      const zambia = await Visitor.enter(server, "delegate");
      const desk = chair.inPlenary;
      const act = async (who: Visitor, name: string, input: object, fields = "__typename") => {
        const result = await who.client.mutate(name, input, fields);
        expect(result).not.toHaveProperty("code");
        return result;
      };
      let item: any;
      let text: any;
      let amendmentId: string;

      await step("the facilitator of Africa is appointed when a visitor enters as that person", async () => {
        const lead = await Visitor.enter(server, "facilitator");
        item = await lead.until("five ideas", ({ item }) => item.breakout.ideas.nodes.length === 5 && item);
        await act(lead, "setBreakoutTimer", { breakoutId: item.breakout.id, seconds: 600 });
      });

      await step("they support the idea of a visitor", async () => {
        const input = { breakoutId: item.breakout.id, kind: "REQUEST", body: "More scanners.", locale: "EN" };
        await act(zambia, "postIdea", input);
        await chair.until("support", ({ item }) => item.breakout.ideas.nodes.at(-1).supportCount === 7);
      });

      await step("they propose a text after the ranking, and reply to a comment", async () => {
        await desk.endTimeForIdeas();
        const { breakout } = await chair.until(
          "a ranking",
          ({ item }) => item.breakout.ranking?.answerCount === 11 && item,
        );
        await act(chair, "closeRanking", { rankingId: breakout.ranking.id });
        const proposed = await chair.until("a text", ({ item }) => item.recommendations[0]);
        const { comment } = await act(
          zambia,
          "postComment",
          { recommendationId: proposed.id, body: "Who pays?" },
          "comment { id }",
        );
        await chair.until("a reply", ({ item }) =>
          item.recommendations[0].comments.nodes.some(({ parentId }: any) => parentId === comment.id),
        );
        text = proposed;
      });

      await step("the simulated chair leaves the steps to the visitor", async () => {
        await sleep(3_000); // more than twice as long as the simulated chair would wait before the vote
        expect((await chair.read()).item.recommendations[0].ballots).toEqual([]);
      });

      await step("only the words of the visitor wait at the desk", async () => {
        const waiting = async () => {
          await sleep(300);
          const tasks = await tasksOf(chair.client, chair.roundTableId, null);
          return [...new Set(tasks.map(({ original }) => original))].sort();
        };
        await eventually(async () => (await waiting()).length <= 2, 60_000, "the prepared translations");
        expect(await waiting()).toEqual(["More scanners.", "Who pays?"]);
      });

      await step("they take positions on the amendment of a visitor", async () => {
        const { paragraphId } = text.currentVersion.paragraphs[0];
        const input = {
          recommendationId: text.id,
          expectedVersion: 1,
          kind: "REPLACE",
          paragraphId,
          text: "Deeply alarmed,",
        };
        const { amendment } = await act(zambia, "proposeAmendment", input, "amendment { id }");
        await chair.until(
          "positions",
          ({ item }) => item.recommendations[0].amendments.at(-1).supporterIds.length >= 11,
        );
        amendmentId = amendment.id;
      });

      await step("they vote in a secret ballot of the visitor", async () => {
        await act(chair, "ruleOnAmendment", { amendmentId, isInOrder: true });
        const input = { recommendationId: text.id, amendmentId, mode: "SECRET" };
        await act(chair, "openBallot", input);
        // The turnout of an open secret ballot changes in steps of five.
        await chair.until("ten votes", ({ item }) => item.recommendations[0].ballots[0].turnout.voted === 10);
      });

      await step("without a subscription, no request reaches the server", async () => {
        chairing.stop();
        expect(server.logged.join()).toContain("DemoRoundTable");
        await untilQuiet(server);
        expect((await chair.read()).state).toBe("OPEN");
      });

      const watching = zambia.follow();
      let leading = watching;
      await step("a subscription wakes the meeting, and the simulated chair goes on to the return", async () => {
        await desk.until("the return", ({ splitItem }) => splitItem === null);
      });

      await step("a visitor takes the chair again, and they vote in several ballots at once", async () => {
        await Visitor.enter(server, "chair");
        leading = desk.follow();
        watching.stop();
        const { item } = await desk.read();
        const isOpened = ({ title }: any) => /^(Stopping|Standard)/.test(title);
        for (const { id } of item.recommendations.filter(isOpened))
          await act(desk, "openBallot", { recommendationId: id, mode: "RECORDED" });
        const turnouts = ({ item }: any) =>
          item.recommendations.filter(isOpened).map((one: any) => one.ballots[0].turnout.voted);
        await desk.until("all votes", (plenary) => turnouts(plenary).join() === "48,48");
      });

      await step("the simulated chair merges a twin that the visitor has amended, and endorses its words", async () => {
        const isAfrican = ({ originRegions }: any) => originRegions[0].code === "AFRICA";
        const { id, currentVersion } = (await desk.read()).item.recommendations.find(isAfrican);
        const { paragraphId } = currentVersion.paragraphs[0];
        const input = {
          recommendationId: id,
          expectedVersion: 1,
          kind: "REPLACE",
          paragraphId,
          text: "Gravely alarmed,",
        };
        await act(zambia, "proposeAmendment", input);
        (await Visitor.enter(server, "secretariat")).inPlenary.follow();
        leading.stop();
        const { agendaItems } = await desk.until("the end", (plenary) => plenary.state === "CLOSED" && plenary, LONG);
        const states = agendaItems[0].recommendations.map(({ state }: any) => state);
        expect(states.sort()).toEqual([...Array(4).fill("ENDORSED"), "MERGED", "MERGED"]);
        expect(problemsOf(server)).toEqual([]);
      });
    },
    LONG,
  );
});

describe("a production server", () => {
  const server = useProductionServer();

  it.each(["hall", "plenary-hall/en", "chair/en", "facilitator/en", "delegate/ar", "secretariat/fr"])(
    "has no entrance /demo/%s",
    async (path) => {
      expect((await post(server, `/demo/${path}`)).status).toBe(404);
      expect(await server.sql("SELECT FROM conference")).toEqual([]);
    },
  );
});
