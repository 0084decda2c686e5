import type { Transaction } from "../../event-log/transactions.js";
import { languageTag, type Locale } from "../../platform/graphql/locale.js";
import { IdeaEditedEvent } from "../breakout/breakout.events.js";
import { Idea } from "../breakout/ideas/idea.entity.js";
import { lockBreakoutRow } from "../breakout/lock-breakout.js";
import { Comment } from "../comments/comment.entity.js";
import { aboutComment, CommentEditedEvent } from "../comments/comment.events.js";
import { AudienceQuestion } from "../presentations/audience-question.entity.js";
import { publishQuestion } from "../presentations/audience-question.service.js";
import { AudienceQuestionChangedEvent } from "../presentations/presentation.events.js";
import { refuseInput } from "../refusals.js";
import { PassageKind } from "../translation/translation.enums.js";
import { publishTranslations } from "../translation/translation.events.js";
import type { DeskPassage } from "./tasks.rules.js";
import { writeTitle } from "./write-title.js";

const { IDEA, COMMENT, AUDIENCE_QUESTION, TOPIC, BREAKOUT_QUESTION, AGENDA_ITEM } = PassageKind;

/** Takes the lock that an edit or a withdrawal of an idea or a comment takes. Like them, call it before `lockTranslations()`. */
export async function lockOriginal(tx: Transaction, { kind, subjectId: id }: DeskPassage): Promise<void> {
  if (kind === IDEA) await lockBreakoutRow(tx, (await tx.findOneByOrFail(Idea, { id })).breakoutId);
  if (kind === COMMENT) await tx.findOne(Comment, { where: { id }, lock: { mode: "for_no_key_update" } });
}

/** Corrects the language of a locked passage. Its words stay, so it does not count as edited, and people's translations stay current. */
export async function changeOriginalLanguage(tx: Transaction, passage: DeskPassage, locale: Locale): Promise<void> {
  const { kind, subjectId: id, roundTableId, agendaItemId, original, typed } = passage;
  if (![IDEA, COMMENT, AUDIENCE_QUESTION, TOPIC, BREAKOUT_QUESTION, AGENDA_ITEM].includes(kind))
    refuseInput("VALUE_INVALID", "subjectId", "The language of a text or a poll cannot be changed at the desk.");
  if (locale === passage.originalLocale) return;
  await tx.query("DELETE FROM translation WHERE subject_id = $1 AND (locale = $2 OR is_by_machine)", [id, locale]);
  if (kind === IDEA) {
    const { breakoutId } = await tx.findOneByOrFail(Idea, { id });
    await tx.update(Idea, { id }, { correctedLocale: locale });
    tx.publish(IdeaEditedEvent, roundTableId, { breakoutId, agendaItemId, ideaId: id });
  } else if (kind === COMMENT) {
    await tx.update(Comment, { id }, { locale });
    tx.publish(CommentEditedEvent, roundTableId, aboutComment(await tx.findOneByOrFail(Comment, { id })));
  } else if (kind === AUDIENCE_QUESTION) {
    await tx.update(AudienceQuestion, { id }, { locale });
    publishQuestion(tx, await tx.findOneByOrFail(AudienceQuestion, { id }), AudienceQuestionChangedEvent);
  } else {
    const others = Object.entries(typed).filter(([tag]) => tag !== languageTag(locale));
    await writeTitle(
      tx,
      passage,
      { locale, titleTranslations: Object.fromEntries(others) },
      { locale, text: original },
    );
  }
  publishTranslations(tx, [passage]);
}
