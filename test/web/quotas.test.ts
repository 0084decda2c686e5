// Covers: domain/quotas.rules.ts
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page, Request } from "playwright-core";
import { openBallot } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { fillWithTexts, QUOTAS } from "../support/quotas.js";
import { step } from "../support/step.js";
import { proposeText } from "../support/texts.js";
import { openTexts } from "./chair-page.js";
import { choose, send, waitForRecordedVote } from "./delegate-round-table.js";
import {
  describeInBrowser,
  eventually,
  expectCount,
  expectText,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { FILLS } from "./quotas/fills.js";
import { openScene, type Scene } from "./quotas/scene.js";
import { isStream } from "./requests.js";

const table = ({ plenary }: Scene): string => `/table/${plenary.id}`;
const text = (scene: Scene): string => `${table(scene)}/text/${scene.ids["text"]}`;
const ofConference = (path: string) => (scene: Scene) => `/conference/${scene.conference.id}${path}`;

/** Who opens which address, and the query that loads what has been filled. */
const PAGES: Readonly<Record<string, readonly [ref: string, path: (scene: Scene) => string, query: string]>> = {
  delegate: ["head-zm", table, "DelegateRoundTable"],
  chair: ["facilitator-plenary", table, "FacilitatorText"],
  hall: ["observer-plenary", table, "HallRoundTable"],
  "delegate's text": ["head-zm", text, "DelegateText"],
  "chair's text": ["facilitator-plenary", text, "FacilitatorAmendmentEffects"],
  "chair's drafting": ["facilitator-plenary", table, "LiveText"],
  "delegate's drafting": ["head-zm", table, "LiveText"],
  "hall's drafting": ["observer-plenary", table, "LiveText"],
  board: ["facilitator-plenary", table, "BreakoutIdeas"],
  ideas: ["head-zm", table, "BreakoutIdeas"],
  overview: ["secretariat", ofConference(""), "SecretariatRoundTable"],
  delegations: ["secretariat", ofConference("/delegations"), "SecretariatDelegations"],
  "set-up": ["secretariat", ofConference("/set-up"), "SecretariatSetUp"],
  texts: ["secretariat", ofConference("/texts"), "TextsOfRoundTable"],
  merge: ["secretariat", ofConference("/texts/merge"), "TextsOfRoundTable"],
  translation: ["secretariat", (scene) => ofConference(`/texts/${scene.ids["text"]}/fr`)(scene), "TextsAmendments"],
  record: ["secretariat", (scene) => ofConference(`/record/${scene.plenary.id}`)(scene), "RecordPage"],
  programme: ["head-zm", ofConference("/programme"), "Programme"],
  consultation: ["secretariat", ofConference("/consultation"), "ConsultationDesk"],
  "follow-up": ["head-zm", ofConference("/follow-up"), "FollowUpPage"],
  announcements: ["secretariat", ofConference("/announcements"), "SecretariatAnnouncements"],
  tokens: ["secretariat", ofConference("/api-tokens"), "SecretariatApiTokens"],
  webhooks: ["secretariat", ofConference("/webhooks"), "SecretariatWebhooks"],
};

/** What the drafting screens show once their subscription has answered. */
const LIVE_TEXT = ".drafting-phone, .drafting-laptop, .drafting-head, .drafted";

describeInBrowser("the pages of a conference with full quotas", () => {
  let environment: TestEnvironment;
  beforeAll(async () => {
    environment = await openEnvironment({ DEMO: "off", WEBHOOKS: "on", WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1/32" });
  });
  afterAll(() => environment?.close());

  const visit = async (scene: Scene, ref: string, path: string): Promise<Page> =>
    (await environment.visit(scene.conference.codes.get(ref)!, path)).page;

  /** Opens a page, waits until all its queries are answered and it is shown, and expects that none has failed. */
  async function expectLoads(scene: Scene, name: string): Promise<void> {
    const [ref, path, query] = PAGES[name]!;
    const [answered, failures] = [new Set<string>(), [] as string[]];
    let running = 0;
    const onRequest = async (request: Request) => {
      if (!request.url().endsWith("/graphql") || isStream(request)) return;
      running += 1;
      const body = await request
        .response()
        .then((response) => response!.json())
        .catch(() => ({}));
      const { operationName } = request.postDataJSON();
      if (body.errors) failures.push(`${operationName}: ${body.errors[0].message}`);
      answered.add(operationName);
      running -= 1;
    };
    const { page } = await environment.visit(scene.conference.codes.get(ref)!, path(scene), { onRequest });
    const hasAnswer = async () =>
      query === "LiveText" ? (await page.locator(LIVE_TEXT).count()) > 0 : answered.has(query);
    const isShown = async () =>
      (await hasAnswer()) && running === 0 && (await page.getByText(/^Loading .*…/).count()) === 0;
    await eventually(`${name} with ${query}`, async () => failures.length > 0 || (await isShown()), 90_000);
    expect([name, failures]).toEqual([name, []]);
    expect(await page.locator("body").innerText()).not.toMatch(/could not be|too many texts/);
    await page.context().close();
  }

  async function vote(page: Page): Promise<void> {
    await choose(page, "FOR");
    await send(page);
    await waitForRecordedVote(page, "FOR");
  }

  it("load after each quota is filled to the documented number, and a delegate can still vote", async () => {
    expect(Object.keys(FILLS)).toEqual(QUOTAS.map(({ what }) => what));
    const scene = await openScene(environment.server, "FULL");
    for (const { what, limit, reason } of QUOTAS)
      await step(what, async () => {
        const create = await FILLS[what]!.fill(scene, limit);
        await expectSuccess(create());
        expect(await create()).toMatchObject({ reason, message: expect.stringContaining(String(limit)) });
        await FILLS[what]!.check?.(scene);
        for (const name of FILLS[what]!.pages) await expectLoads(scene, name);
        await FILLS[what]!.cleanUp?.(scene);
      });
    await vote(await visit(scene, "head-gh", table(scene)));
    expect(environment.errors).toEqual([]);
  }, 900_000);

  it("reach the ballot at a round table with 6,000 drafts, which an earlier release accepted", async () => {
    const scene = await openScene(environment.server, "FLOOD");
    const input = { agendaItemId: scene.plenary.agendaItemId, title: "Flood", text: "Urges." };
    const { recommendation } = await scene.head("ke").mutate("draftRecommendation", input, "recommendation { id }");
    await fillWithTexts(scene.server, recommendation.id, 6_000);
    const delegate = await visit(scene, "head-zm", table(scene));
    const chair = await visit(scene, "facilitator-plenary", table(scene));
    for (const page of [delegate, chair]) await expectText(page.locator("main"), "too many texts to show them all");
    await openBallot(scene.plenary);
    await vote(delegate);
    await chair.locator(".ballot-panel").waitFor();
    for (const page of [delegate, chair]) await page.context().close();
  }, 180_000);

  it("name the cause if a text fails to load, let people vote, and let the chair remove a text", async () => {
    const scene = await openScene(environment.server, "FAIL");
    const unwanted = await proposeText(scene.head("ke"), scene.plenary.agendaItemId, "Unwanted");
    const delegate = await visit(scene, "head-zm", `${table(scene)}/text/${unwanted.id}`);
    const chair = await visit(scene, "facilitator-plenary", `${table(scene)}/text/${unwanted.id}`);
    await expectText(delegate.locator(".room-side"), "Unwanted");
    await delegate.locator(".connection[data-phase=live]").waitFor({ state: "attached" });
    const sent: string[] = [];
    delegate.on("request", (request) => sent.push(request.postData() ?? ""));
    await (await openTexts(chair)).getByRole("button", { name: "Remove this text" }).click();
    await chair.getByRole("button", { name: "Remove for everybody" }).click();
    for (const page of [chair, delegate]) await expectCount(page.getByText("Unwanted"), 0);
    await expectText(delegate.locator(".room-side"), "This text was removed.");
    await delegate.waitForTimeout(1_500); // a page that reloads does so within a second
    expect(sent.filter((body) => body.includes("DelegateRoundTable"))).toEqual([]);

    const error = { message: "Too many rows.", path: ["recommendation"], extensions: { code: "LIMIT_EXCEEDED" } };
    for (const page of [delegate, chair]) {
      await page.route("**/graphql", (route) =>
        /^(Delegate|Facilitator)Text$/.test(route.request().postDataJSON().operationName)
          ? route.fulfill({ json: { errors: [error], data: { recommendation: null } } })
          : route.continue(),
      );
      await page.goto(`${environment.origin}/en${table(scene)}`);
      await expectText(page.locator("main"), "it has more entries than the server sends at once");
    }
    await openBallot(scene.plenary);
    await vote(delegate);
    await chair.getByRole("button", { name: /Close the vote/ }).waitFor();
    await expectText(chair.locator(".ballot-panel"), "it has more entries than the server sends at once");
    expect(environment.errors).toEqual([]);
  }, 180_000);
});
