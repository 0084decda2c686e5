import { POLL, PRESENTATION } from "./script-presentation.js";
import type { PresentationScript } from "./script-types.js";
import type { RoundTable } from "./round-table.js";

interface Asked {
  readonly question: { readonly id: string };
}

/** Plays the presentation of the plenary: questions from the floor, the most supported ones on the hall screen, and a poll. */
export async function playPresentation(roundTable: RoundTable, script: PresentationScript): Promise<void> {
  const { simulation, chair, code, id: roundTableId } = roundTable;
  const agendaItemId = roundTable.items.get(PRESENTATION.title);
  if (!agendaItemId || !(await simulation.mutate(chair, "TakeUpAgendaItem", { agendaItemId }))) return;
  const found = await simulation.query<{
    roundTable: { agendaItems: { id: string; presentation: { id: string } | null }[] } | null;
  }>(chair, "Presentations", { roundTableId });
  const presentationId = found?.roundTable?.agendaItems.find(({ id }) => id === agendaItemId)?.presentation?.id;
  if (presentationId) {
    await playQuestions(roundTable, presentationId, script.questions);
    await playPoll(roundTable, presentationId, script.answers);
    simulation.report(code, `presentation: ${script.questions.length} questions and a poll`);
  }
  await simulation.mutate(chair, "CloseAgendaItem", { agendaItemId });
}

async function playQuestions(
  { simulation, chair }: RoundTable,
  presentationId: string,
  questions: PresentationScript["questions"],
): Promise<void> {
  if (!(await simulation.mutate(chair, "OpenQuestions", { presentationId }))) return;
  const asked: { readonly id: string; readonly support: number }[] = [];
  for (const { who, words, isNamed, supporters } of questions) {
    await simulation.pace.pause(10);
    const head = simulation.head(who);
    const input = { presentationId, text: words, isNamed, idempotencyKey: head.idempotencyKey() };
    const result = await simulation.mutate<Asked>(head, "AskQuestion", input);
    if (!result) continue;
    const questionId = result.question.id;
    await Promise.all(
      supporters.map((one) => simulation.mutate(simulation.head(one), "SupportQuestion", { questionId })),
    );
    asked.push({ id: questionId, support: supporters.length });
  }
  const [last, ...first] = asked.toSorted((a, b) => a.support - b.support);
  for (const { id: questionId } of first.reverse()) {
    await simulation.mutate(chair, "ShowQuestion", { questionId });
    await simulation.pace.pause(45);
    await simulation.mutate(chair, "MarkQuestionAnswered", { questionId });
  }
  if (last) {
    const reason = "There is no time left. The speaker will answer in writing.";
    await simulation.mutate(chair, "SetQuestionAside", { questionId: last.id, reason });
  }
  await simulation.mutate(chair, "CloseQuestions", { presentationId });
}

async function playPoll(
  { simulation, chair }: RoundTable,
  presentationId: string,
  answers: PresentationScript["answers"],
): Promise<void> {
  const input = { presentationId, kind: "CHOICE", ...POLL, idempotencyKey: chair.idempotencyKey() };
  const prepared = await simulation.mutate<{ poll: { id: string } }>(chair, "PreparePoll", input);
  if (!prepared) return;
  const pollId = prepared.poll.id;
  await simulation.mutate(chair, "OpenPoll", { pollId });
  await Promise.all(
    answers.map(async ({ who, choice }, at) => {
      await simulation.pace.pause(2 + (at % 30));
      await simulation.mutate(simulation.head(who), "AnswerPoll", { pollId, choices: [choice] });
    }),
  );
  await simulation.mutate(chair, "ClosePoll", { pollId });
  await simulation.mutate(chair, "ShowPollResults", { pollId });
  await simulation.pace.pause(20);
}
