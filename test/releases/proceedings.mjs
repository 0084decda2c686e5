/** @typedef {Awaited<ReturnType<typeof import("./client.mjs").signIn>>} Person */

/**
 * Gathers two ideas in a topic each, and lets the delegations rank the topics.
 * @param {Person} chair
 * @param {Person[]} heads
 * @param {string} agendaItemId
 */
export async function holdBreakout(chair, heads, agendaItemId) {
  const opening = { agendaItemId, question: "What hinders shipping most?", locale: "EN" };
  const breakoutId = (await chair.mutate("openBreakout", opening, "breakout { id }")).breakout.id;
  const ideas = { "Low water": "Barges run half empty in August.", "Old locks": "Repairs close our locks for weeks." };
  const topicIds = [];
  for (const [index, [title, body]] of Object.entries(ideas).entries()) {
    const posting = { breakoutId, kind: "CHALLENGE", locale: "EN", body };
    const { idea } = await heads[index].mutate("postIdea", posting, "idea { id }");
    await heads[2].mutate("supportIdea", { ideaId: idea.id, isSupported: true });
    const grouping = { breakoutId, title, locale: "EN", ideaIds: [idea.id] };
    topicIds.push((await chair.mutate("createIdeaTopic", grouping, "topic { id }")).topic.id);
  }
  const { ranking } = await chair.mutate("openRanking", { breakoutId, priorityCount: 1 }, "ranking { id }");
  for (const [index, head] of heads.entries())
    await head.mutate("namePriorities", { rankingId: ranking.id, topicIds: [topicIds[index < 7 ? 0 : 1]] });
  await chair.mutate("closeRanking", { rankingId: ranking.id });
  await chair.mutate("closeBreakout", { breakoutId });
}

/**
 * Posts a comment and has it erased.
 * @param {Person} secretariat
 * @param {Person} author
 * @param {string} recommendationId
 */
export async function eraseComment(secretariat, author, recommendationId) {
  const body = "The lock keeper lives in Mill Lane.";
  const { comment } = await author.mutate("postComment", { recommendationId, body }, "comment { id }");
  await secretariat.mutate("eraseText", { textId: comment.id });
}

/**
 * @param {Person} secretariat
 * @param {string} conferenceId
 * @param {string[]} recommendationIds all adopted texts
 */
export async function publishConclusions(secretariat, conferenceId, recommendationIds) {
  const preamble = [{ locale: "EN", text: "The river authorities, meeting in Ljubljana, have agreed as follows." }];
  await secretariat.mutate("arrangeConclusions", { conferenceId, expectedVersion: 0, preamble, recommendationIds });
  await secretariat.mutate("publishConclusions", { conferenceId });
}
