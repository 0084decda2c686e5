import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "./page.js";
import type { Room, WithId } from "./room.js";
import type { Venue } from "./venue.js";

const TEXT_COUNT = 5;
/** As in the web app, which asks for one paragraph more than it shows. */
const PARAGRAPH_LIMIT = 31;

const TEXTS =
  "query ($id: ID!) { node(id: $id) { ... on AgendaItem { recommendations { id state ballots { turnout { voted } } } } } }";
const NO_GATE =
  "mutation ($input: ChangeRulesInput!) { changeRules(input: $input) { __typename ... on DomainError { message } } }";

interface Text extends WithId {
  readonly state: string;
  readonly ballots: readonly { readonly turnout: { readonly voted: number } }[];
}

/**
 * Returns the work of endorsing five texts of the regions together by recorded votes: every page loads each ballot with its
 * words, every head votes on all five, and the chair closes and declares them. It fails unless each has all its votes.
 */
export async function prepareEndorsing(
  venue: Venue,
  plenary: Room,
  agendaItemId: string,
): Promise<() => Promise<void>> {
  const { device: chair } = plenary.chair;
  const { conferenceId } = plenary.place;
  const readTexts = async (): Promise<Text[]> =>
    (await chair.request<{ recommendations: Text[] }>(TEXTS, { id: agendaItemId })).recommendations.slice(
      0,
      TEXT_COUNT,
    );
  // Nobody translates in this conference.
  await chair.request(NO_GATE, { input: { conferenceId, bodies: [{ kind: "PLENARY", hasLanguageGate: false }] } });
  const texts = await readTexts();
  // The people of this plenary stand region by region, each with its heads first.
  const { countries, people } = plenary.seating;
  const heads = countries.map((code) => plenary.phone(people.findIndex(({ country }) => country === code)));
  return async () => {
    const ballotIds: string[] = [];
    const loading: Promise<unknown>[] = [];
    for (const { id: recommendationId } of texts) {
      const input = { recommendationId, expectedVersion: 1, mode: "RECORDED" };
      const { ballot } = await chair.mutate<{ ballot: WithId }>("FacilitatorOpenBallot", input);
      ballotIds.push(ballot.id);
      loading.push(
        ...plenary.pages.map((page) =>
          venue.attempt(loadRow(plenary, page, { id: ballot.id, textId: recommendationId, agendaItemId })),
        ),
      );
    }
    await Promise.all(loading);
    await Promise.all(
      heads.map(async (head) => {
        for (const ballotId of ballotIds) {
          await sleep(Math.random() * venue.plan.spreadMilliseconds);
          await venue.attempt(head.mutate("DelegateCastVote", { ballotId, choice: "FOR", expectedMode: "RECORDED" }));
        }
      }),
    );
    for (const ballotId of ballotIds)
      for (const name of ["StepCloseBallot", "StepDeclareDecision"]) await chair.mutate(name, { ballotId });
    const decided = await readTexts();
    const endorsed = decided.filter(
      ({ state, ballots }) => state === "ENDORSED" && ballots[0]!.turnout.voted === heads.length,
    );
    if (endorsed.length < Math.max(2, texts.length))
      throw new Error(`Not all texts were endorsed with all votes: ${JSON.stringify(decided)}`);
  };
}

/** Sends what a page asks for when a row gets its ballot. */
function loadRow(
  { chair, hall }: Room,
  page: Page,
  { id, textId, agendaItemId }: Readonly<Record<"id" | "textId" | "agendaItemId", string>>,
): Promise<unknown> {
  const { device } = page;
  const { locale } = device;
  if (page === hall) return device.send("HallListedBallot", { id, locale, paragraphLimit: PARAGRAPH_LIMIT });
  if (page === chair)
    return Promise.all([
      device.send("FacilitatorBallot", { id, locale }),
      device.send("FacilitatorText", { id: textId, locale }),
      device.send("FacilitatorEndorsement", { id: agendaItemId }),
    ]);
  return device
    .send("DelegateBallot", { id, locale })
    .then(() => device.send("DelegateVotedText", { id: textId, locale, paragraphLimit: PARAGRAPH_LIMIT }));
}
