// Covers: domain/forwarding/ features/twins/
import { expect, it } from "@jest/globals";
import { inputOf, planMerge } from "../../clients/web/src/features/twins/merge-plan.js";
import type { Source } from "../../clients/web/src/features/twins/merge.js";
import type { Client } from "../support/client.js";
import { startRoundTable } from "../support/joining.js";
import { random } from "../support/seed.js";
import { useServer } from "../support/server.js";
import { change } from "../support/structure.js";
import { structured } from "../support/structured-text.js";
import { recommendationOf } from "../support/texts.js";

const server = useServer();
const MERGES = 20;
let chair: Client;
let agendaItemId: string;

async function startMeeting(): Promise<void> {
  const meeting = await startRoundTable(server);
  ({ chair, agendaItemId } = meeting);
  await change(chair, "openRoundTable", { roundTableId: meeting.roundTableId });
}

const SENTENCES = [
  "Urges bureaus to answer all requests to preserve data within N hours",
  "Asks the Secretariat for N forms that every provider must accept",
  "Invites members to train N investigators of each unit every year",
  "Welcomes the members' N joint operations against stolen cars",
  "Calls upon ports to check N containers out of each thousand",
];

/** Few sentences with few variants, so that texts often have the same paragraph, a similar one, or one twice. */
function sentence(): string {
  const words = random.pick(SENTENCES).replace("N", random.pick(["48", "48", "72", "two"]));
  const spelling = random.pick([words, words, words, words.replace("'", "’"), words.replace(" ", "\u00a0")]);
  return random.maybe(0.15) ? spelling.replace(" to ", " not to ") : spelling;
}

const some = (least: number, most: number, make: () => string[]): string[] =>
  Array.from({ length: random.int(least, most) }, make).flat();

function operative(): string[] {
  const heading = random.maybe(0.1) ? [random.pick(["# Steps", "# Means"])] : [];
  if (random.maybe(0.75)) return [...heading, `${sentence()}.`, ...(random.maybe(0.1) ? [`~ ${sentence()}.`] : [])];
  const part = (): string[] => [`- ${sentence()};`, ...some(0, 1, () => [`-- ${sentence()};`])];
  return [...heading, `${sentence()}:`, ...some(1, 2, part)];
}

async function proposeText(): Promise<Source> {
  const annex = random.maybe(0.2) ? ["@ Plan", ...operative()] : [];
  const lines = [...some(0, 2, () => [`${sentence()},`]), ...some(1, 6, operative), ...annex];
  const text = { agendaItemId, title: "Answers", paragraphs: structured(...lines), isChairsText: true };
  const fields = `id currentVersion { number originalLocale languages { locale conformity mergeKeys }
    paragraphs { paragraphId kind level texts { locale text } } }`;
  return (await change(chair, "proposeRecommendation", text, `recommendation { ${fields} }`)).recommendation;
}

/** The server takes other apostrophes and spaces for the same words. */
const plain = (text: string): string => text.replaceAll("’", "'").replaceAll("\u00a0", " ");

it("the web app's merge keeps each paragraph, or an identical one, or makes it an amendment", async () => {
  const seen = { identical: 0, amendments: 0, besides: 0 };
  for (let merge = 1; merge <= MERGES; merge += 1) {
    // A meeting has room for only so many texts.
    if (merge % 5 === 1) await startMeeting();
    const sources: Source[] = [];
    for (let count = random.int(2, 4); count > 0; count -= 1) sources.push(await proposeText());
    const ids = sources.flatMap(({ currentVersion }) =>
      currentVersion.paragraphs.map(({ paragraphId }) => paragraphId),
    );
    const choices = {
      order: ids.filter(() => random.maybe(0.2)).toReversed(),
      keptBeside: ids.filter(() => random.maybe(0.1)),
    };
    const plan = planMerge(sources, "EN", choices);
    const input = { ...inputOf(plan), agendaItemId, title: "Answers" };
    const { id } = (await change(chair, "mergeRecommendations", input, "recommendation { id }")).recommendation;
    const { currentVersion, amendments } = await recommendationOf(
      chair,
      id,
      "currentVersion { paragraphs { kind level text } } amendments { text paragraph { kind level } }",
    );
    const keyOf = ({ kind, level }: any, text: string): string => `${kind} ${level} ${plain(text)}`;
    const after = [
      ...currentVersion.paragraphs.map((paragraph: any) => keyOf(paragraph, paragraph.text)),
      ...amendments.map(({ paragraph, text }: any) => keyOf(paragraph, text)),
    ];
    const before = sources.flatMap((source) =>
      source.currentVersion.paragraphs.map((paragraph) => keyOf(paragraph, paragraph.texts[0]!.text)),
    );
    expect(new Set(after)).toEqual(new Set(before));
    expect(currentVersion.paragraphs.map(({ text }: any) => text)).toEqual(plan.kept.map(({ text }) => text));
    seen.identical += ids.length - plan.all.length;
    seen.amendments += amendments.length;
    seen.besides += [...plan.matches.values()].filter(({ use }) => use !== "ALTERNATIVE").length;
  }
  expect(Object.entries(seen).filter(([, count]) => count === 0)).toEqual([]);
}, 120_000);
