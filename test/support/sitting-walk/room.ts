import type { Client } from "../client.js";
import { PARAGRAPHS } from "../texts.js";
import { type ChairsPage, DRAFT } from "./chair.js";
import { attempt, type Move, type Walk } from "./walk.js";

/** Lets somebody do what no step of the chair asks for. The server may refuse it. */
export async function happen(walk: Walk, page: ChairsPage): Promise<void> {
  const [client, ...moves] = walk.random.pick(possibilities(walk, page));
  await attempt(walk, client, ...moves);
}

function possibilities({ id: roundTableId, chair, heads, random }: Walk, page: ChairsPage): [Client, ...Move[]][] {
  const { roundTable, item, text, ballot, drafts } = page;
  const head = random.pick(heads);
  const all: [Client, ...Move[]][] = [[head, [random.maybe(0.4) ? "checkIn" : "checkOut", { roundTableId }]]];
  // Ties and close votes need most of the room.
  if (ballot)
    for (const one of heads) all.push([one, ["castVote", { ballotId: ballot.id, choice: random.pick(CHOICES) }]]);
  if (ballot?.mode === "CONSENSUS") all.push([head, ["objectToConsensus", { ballotId: ballot.id }]]);
  if (!item) return all;
  const agendaItemId = item.id;
  if (random.maybe(0.25)) all.push([chair, ["openStrawPoll", { agendaItemId }]]);
  if (random.maybe(0.2)) all.push([chair, ...openingPoll(item)]);
  if (drafts.length < 2 && random.maybe(0.2)) {
    const { id } = random.maybe(0.5) ? item : random.pick<any>(roundTable.agendaItems);
    all.push([chair, ["createPrivateDraft", { ...DRAFT, agendaItemId: id }]]);
  }
  if (random.maybe(0.3)) all.push([head, ["requestFloor", { agendaItemId, kind: "POINT_OF_ORDER" }]]);
  if (item.recommendations.length < 2) {
    const proposal = {
      agendaItemId,
      title: "Access",
      paragraphs: random.maybe(0.1) ? PARAGRAPHS.slice(0, 2) : PARAGRAPHS,
    };
    all.push([head, ["proposeRecommendation", proposal]]);
    all.push([chair, ["proposeRecommendation", { ...proposal, isChairsText: true }]]);
  }
  if (!text) return all;
  const recommendationId = text.id;
  all.push([head, [random.maybe(0.8) ? "sponsorRecommendation" : "withdrawSponsorship", { recommendationId }]]);
  all.push([chair, ["returnFromDraftingGroup", { recommendationId }]]);
  const { paragraphId, text: words } = random.pick<any>(text.currentVersion.original);
  const change = random.pick([
    { kind: "REPLACE", paragraphId, text: words.replace(/^\S+/, random.pick(VERBS)) },
    { kind: "REPLACE", paragraphId, text: `${words} ${random.pick(VERBS)} more.` },
    { kind: "ADD", afterParagraphId: paragraphId, paragraphKind: "OPERATIVE", text: "Thanks the host." },
    { kind: "DELETE", paragraphId },
  ]);
  const amendment = { recommendationId, expectedVersion: text.currentVersion.number, ...change };
  if (text.amendments.length < 5)
    all.push([head, ["proposeAmendment", amendment]], [head, ["proposeAmendment", amendment]]);
  return all;
}

/** Gives the item a presentation if it has none. */
function openingPoll({ id, presentation }: NonNullable<ChairsPage["item"]>): Move[] {
  const talk = { agendaItemId: id, expectedVersion: 0, form: "PANEL", speakers: [] };
  const poll = { kind: "SCALE", question: "Is it needed?", options: ["No", "Yes"] };
  return [
    ...(presentation ? [] : [["setPresentation", talk, "presentation { id }"] as const]),
    ["preparePoll", (before) => ({ ...poll, presentationId: (presentation ?? before.presentation).id }), "poll { id }"],
    ["openPoll", (before) => ({ pollId: before.poll.id })],
  ];
}

const CHOICES = ["FOR", "FOR", "AGAINST"];
const VERBS = ["Urges", "Invites", "Welcomes"];
