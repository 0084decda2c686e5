// Covers: data/ server/ domain/conference-import/ extensions/rehearsal/demo/ clients/rehearsal/
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { languageOf } from "../../clients/rehearsal/demo/languages.js";
import { Visitor } from "../support/demo-meeting.js";
import { eventually } from "../support/eventually.js";
import { useProductionServer } from "../support/production-server.js";
import { volume } from "../support/quick.mjs";
import { type TestServer, useServer } from "../support/server.js";
import { step } from "../support/step.js";
import { tasksOf } from "../support/translation-desk.js";

const FAST = { demoSecond: 100, checkDemoAudience: 50, demoIdle: 2_000 };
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

  it("does not begin for another site, an unknown role or a GET", async () => {
    expect((await post(server, "/demo/hall/en", { origin: "https://example.org" })).status).toBe(403);
    expect((await post(server, "/demo/administrator/en")).status).toBe(404);
    expect((await fetch(new URL("/demo/hall/en", server.url))).status).toBe(404);
    expect(await demoCount()).toBe(0);
  });

  it(
    "plays while somebody watches, from the split to endorsed texts, and can be repeated",
    async () => {
      const [hall, desk] = await Promise.all([
        Visitor.enter(server, "hall", "fr"),
        Visitor.enter(server, "secretariat", "fr"),
      ]);
      let watch = hall.follow();

      await step("two clicks at once begin one meeting, dated around today and marked as invented", async () => {
        expect(desk.conferenceId).toBe(hall.conferenceId);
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

      await step("the first item has ideas, comments and a negotiated text", async () => {
        const text = await hall.until("a decision", ({ agendaItems }) =>
          agendaItems[0].recommendations.find(({ state }: any) => state === "FORWARDED"),
        );
        expect(text.comments.nodes).toHaveLength(3);
        expect(text.amendments.map(({ state }: any) => state).sort()).toEqual(["ADOPTED", "ADOPTED", "WITHDRAWN"]);
        expect(text.currentVersion.text).toContain("dans un délai de douze mois");
        expect(text.ballots.at(-1)).toMatchObject({ turnout: { voted: 11 }, decision: { outcome: "ADOPTED" } });
      });

      await step("delegations write and read in their own languages, and everything is translated", async () => {
        const isTranslated = ({ translations }: any) => translations.length === 3;
        const { breakout, recommendations } = await hall.until(
          "translations",
          ({ agendaItems: [first] }) =>
            [...first.breakout.ideas.nodes, ...first.recommendations[0].comments.nodes].every(isTranslated) && first,
        );
        const ideas: any[] = breakout.ideas.nodes;
        expect(ideas.map(({ locale }) => locale)).toEqual(ideas.map((one) => languageOf(one.delegation.country.code)));
        expect(new Set(ideas.map(({ locale }) => locale)).size).toBeGreaterThanOrEqual(3);
        expect(new Set(recommendations[0].comments.nodes.map(({ locale }: any) => locale)).size).toBeGreaterThan(1);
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

      await step("the plenary gets the priorities, endorses the texts, and splits the next item", async () => {
        const count = volume({ full: 4, quick: 1 });
        const { agendaItems } = await desk.inPlenary.until(
          "the plenary's decisions",
          (plenary) =>
            plenary.agendaItems[count - 1].state === "CLOSED" &&
            (plenary.splitItem || plenary.state === "CLOSED") &&
            plenary,
          LONG,
        );
        for (const { priorityTable, recommendations } of agendaItems.slice(0, count)) {
          expect(priorityTable.rows).toHaveLength(3);
          const states = recommendations.map(({ state }: any) => state).sort();
          expect(states).toEqual([...Array(3).fill("ENDORSED"), ...Array(4).fill("MERGED")]);
        }
        expect(problemsOf(server)).toEqual([]);
      });

      await step("a later visitor with another language gets a new meeting, and the old one stays", async () => {
        watch.stop();
        await untilQuiet(server);
        const next = await Visitor.enter(server, "hall", "ar");
        watch = next.follow();
        expect(next.conferenceId).not.toBe(hall.conferenceId);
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
    "follow a visitor who splits or chairs, answer a delegate, and rest while nobody watches",
    async () => {
      const chair = await Visitor.enter(server, "facilitator");
      const zambia = await Visitor.enter(server, "delegate");
      const desk = (await Visitor.enter(server, "secretariat")).inPlenary;
      const chairing = chair.follow();
      // An event shows that the server has the subscription.
      const checkInAgain = async () => {
        for (const name of ["checkOut", "checkIn"])
          await zambia.client.mutate(name, { roundTableId: zambia.roundTableId });
        return chairing.messages.length > 0;
      };
      await eventually(checkInAgain, 60_000, "an event");
      const act = async (who: Visitor, name: string, input: object, fields = "__typename") => {
        const result = await who.client.mutate(name, input, fields);
        expect(result).not.toHaveProperty("code");
        return result;
      };
      let item: any;
      let text: any;
      let amendmentId: string;

      await step("a visitor brings everybody back, and splits the last item", async () => {
        // Votes that are open in the regions or in the plenary make the server refuse these for a while.
        const splitLastItem = async () => {
          const { splitItem, agendaItems } = await desk.read();
          const lastId = agendaItems.at(-1).id;
          if (splitItem?.id === lastId) return true;
          if (splitItem) await desk.client.mutate("returnToPlenary", { agendaItemId: splitItem.id });
          await desk.client.mutate("splitByRegion", { agendaItemId: lastId });
          await sleep(100);
          return false;
        };
        await eventually(splitLastItem, 120_000, "the last item");
      });

      await step("the simulated chair leaves the steps to the visitor", async () => {
        item = await chair.until("seven ideas", ({ item }) => item.breakout?.ideas.nodes.length === 7 && item);
        await chair.until("topics", ({ item }) => item.breakout.ideas.nodes.every(({ topic }: any) => topic));
        await sleep(2_000); // more than twice as long as the simulated chair would wait before a ranking
        expect((await chair.read()).item.breakout).toMatchObject({ isOpen: true, ranking: null });
      });

      await step("they support the idea of a visitor", async () => {
        const input = { breakoutId: item.breakout.id, kind: "REQUEST", body: "More scanners.", locale: "EN" };
        await act(zambia, "postIdea", input);
        await chair.until("support", ({ item }) => item.breakout.ideas.nodes.at(-1).supportCount === 7);
      });

      await step("they propose a text when the breakout ends, and reply to a comment", async () => {
        await act(chair, "closeBreakout", { breakoutId: item.breakout.id });
        const proposed = await chair.until("a text", ({ item }) =>
          item.recommendations.find((one: any) => one.amendments.length === 3),
        );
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

      await step("only the words of the visitor wait at the desk", async () => {
        const position = (await chair.read()).agendaItems.length;
        const waiting = async () => {
          await sleep(300);
          const tasks = await tasksOf(chair.client, chair.roundTableId, null);
          const ofItem = tasks.filter(({ itemPosition }) => itemPosition === position);
          return ofItem.map(({ original }) => original).sort();
        };
        await eventually(async () => (await waiting()).length <= 6, 60_000, "the prepared translations");
        expect(await waiting()).toEqual([...Array(3).fill("More scanners."), ...Array(3).fill("Who pays?")]);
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

      await step("a subscription wakes the meeting, and the simulated chair gives the visitor the floor", async () => {
        const agendaItemId = item.id;
        await chair.client.mutate("openSpeakersList", { agendaItemId });
        const { intervention } = await act(
          zambia,
          "requestFloor",
          { agendaItemId, kind: "STATEMENT" },
          "intervention { id }",
        );
        zambia.follow();
        await chair.until("the speech", ({ agendaItems }) =>
          agendaItems.some(({ speakersList }: any) =>
            speakersList.interventions.some(({ id, state }: any) => id === intervention.id && state === "DONE"),
          ),
        );
        expect(problemsOf(server)).toEqual([]);
      });
    },
    LONG,
  );
});

describe("a production server", () => {
  const server = useProductionServer();

  it.each(["hall", "hall/en", "facilitator/en", "delegate/ar", "secretariat/fr"])(
    "has no entrance /demo/%s",
    async (path) => {
      expect((await post(server, `/demo/${path}`)).status).toBe(404);
      expect(await server.sql("SELECT FROM conference")).toEqual([]);
    },
  );
});
