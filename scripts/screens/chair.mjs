/** Puts the paragraph of the first amendment on the screens, with a rival and a comment, and takes these back. */
export async function takeDrafting(camera, { id, countries, question, paragraphId, facilitator, asChair, asDelegate }) {
  const { recommendationId, amendmentId } = question;
  const text =
    "Recommends that countries which share a corridor give their main border posts access to INTERPOL's biometric databases;";
  const input = { recommendationId, expectedVersion: 1, kind: "REPLACE", paragraphId, text };
  const { amendment: rival } = await asDelegate("gh", "proposeAmendment", input, "amendment { id }");
  for (const [index, country] of countries
    .filter((code) => code !== "ao" && code !== "gh")
    .slice(0, 20)
    .entries()) {
    await asDelegate(country, "takePosition", { amendmentId, stance: index % 4 ? "SUPPORT" : "OPPOSE" });
    if (index % 2 === 0)
      await asDelegate(country, "takePosition", { amendmentId: rival.id, stance: index % 4 ? "OPPOSE" : "SUPPORT" });
  }
  await asDelegate("rw", "postComment", {
    recommendationId,
    paragraphId,
    body: "Our smallest posts have no network yet.",
  });
  await asChair("focusParagraph", { recommendationId, paragraphId });
  await camera.take("chair-2-text", {
    ...facilitator,
    ready: ".change-card",
    act: (page) => page.click("#tab-comments"),
  });
  await camera.take("chair-settings", { ...facilitator, act: (page) => page.click(".step-settings > summary") });
  await camera.take("chair-finder", { ...facilitator, act: (page) => page.click(".finder-button") });
  await asDelegate("gh", "withdrawAmendment", { amendmentId: rival.id });
  await asChair("endFocus", { roundTableId: id });
}

/** After the break: adopts the text by consensus, and ends the meeting. */
export async function takeEnding(camera, { id, question, lastAmendmentId, facilitator, delegate, hall, asChair }) {
  const { recommendationId, nextAmendmentId } = question;
  await asChair("resumeRoundTable", { roundTableId: id });
  for (const amendmentId of [nextAmendmentId, lastAmendmentId, null]) {
    const { ballot } = await asChair(
      "openBallot",
      { recommendationId, amendmentId, mode: "CONSENSUS" },
      "ballot { id }",
    );
    for (const name of ["closeBallot", "declareDecision"]) await asChair(name, { ballotId: ballot.id });
  }
  await asChair("closeRoundTable", { roundTableId: id });
  await camera.take("chair-4-end", facilitator);
  await camera.take("delegate-5-end", { ...delegate, ready: ".ending" });
  await camera.take("hall-6-end", hall);
}
