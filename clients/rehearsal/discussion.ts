import type { BreakoutScript } from "./script-types.js";
import type { RoundTable } from "./round-table.js";
import type { Simulation } from "./simulation.js";

interface Subject {
  readonly agendaItemId: string;
  readonly recommendationId: string;
  readonly proposer: string;
}

interface Text {
  readonly proposedBy: { readonly country: { readonly name: string } };
  readonly currentVersion: {
    readonly number: number;
    readonly paragraphs: readonly { paragraphId: string; text: string }[];
  };
}

/** Plays a thread of comments on the last paragraph of a text, and a straw poll on its wording. */
export async function discussText(
  roundTable: RoundTable,
  subject: Subject,
  answers: BreakoutScript["answers"],
): Promise<void> {
  const { simulation, chair, code } = roundTable;
  const { agendaItemId, recommendationId } = subject;
  const found = await simulation.query<{ recommendation: Text | null }>(chair, "ParagraphsToDiscuss", {
    recommendationId,
  });
  if (!found?.recommendation) return;
  const { number, paragraphs } = found.recommendation.currentVersion;
  await playThread(
    roundTable,
    subject,
    found.recommendation,
    answers.flatMap(({ who }) => (who === subject.proposer ? [] : who)),
  );

  const paragraph = { recommendationId, expectedVersion: number, paragraphId: paragraphs.at(-1)!.paragraphId };
  const input = { agendaItemId, paragraph, idempotencyKey: chair.idempotencyKey() };
  const strawPollId = (await simulation.mutate<{ strawPoll: { id: string } }>(chair, "OpenStrawPoll", input))?.strawPoll
    .id;
  if (!strawPollId) return;
  await Promise.all(
    answers.map(async ({ who, option, after }) => {
      await simulation.pace.pause(after);
      await simulation.mutate(simulation.head(who), "AnswerStrawPoll", { strawPollId, option });
    }),
  );
  await simulation.pace.pause(10);
  await simulation.mutate(chair, "CloseStrawPoll", { strawPollId });
  simulation.report(code, `straw poll: ${answers.length} ${answers.length === 1 ? "answer" : "answers"}`);
}

export async function announcePlenary(simulation: Simulation, conferenceId: string): Promise<void> {
  const secretariat = simulation.person("secretariat");
  const texts = [
    { locale: "EN", text: "The plenary begins in the main hall." },
    { locale: "FR", text: "La plénière commence dans la grande salle." },
    { locale: "ES", text: "El pleno comienza en la sala principal." },
    { locale: "AR", text: "تبدأ الجلسة العامة في القاعة الرئيسية." },
  ];
  await simulation.mutate(secretariat, "MakeAnnouncement", {
    conferenceId,
    texts,
    idempotencyKey: secretariat.idempotencyKey(),
  });
}

/** One delegation asks the proposer about some words, and others support it. The proposer replies, and the chair resolves the thread. */
async function playThread(
  { simulation, chair }: RoundTable,
  { recommendationId, proposer }: Subject,
  { proposedBy, currentVersion }: Text,
  [asker, ...others]: readonly string[],
): Promise<void> {
  if (!asker) return;
  const post = async (who: string, comment: object): Promise<string | undefined> => {
    await simulation.pace.pause(10);
    const head = simulation.head(who);
    const input = { recommendationId, ...comment, locale: "EN", idempotencyKey: head.idempotencyKey() };
    return (await simulation.mutate<{ comment: { id: string } }>(head, "CommentOnParagraph", input))?.comment.id;
  };
  const { paragraphId, text } = currentVersion.paragraphs.at(-1)!;
  const quote = text.split(" ").slice(0, 4).join(" ");
  const commentId = await post(asker, {
    paragraphId,
    quote,
    body: `@${proposedBy.country.name}, does this also apply to small bureaus?`,
  });
  if (!commentId) return;
  await Promise.all(
    others
      .slice(0, 3)
      .map((who) => simulation.mutate(simulation.head(who), "SupportComment", { commentId, isSupported: true })),
  );
  await post(proposer, { parentId: commentId, body: "Yes, each as far as its means allow." });
  await simulation.mutate(chair, "ResolveComment", { commentId });
}
