import { beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { metricOf } from "../support/metrics.js";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { PARAGRAPHS, paragraphTextsOf, proposeText, recommendationOf, type TestText } from "../support/texts.js";

const texts = PARAGRAPHS.map(({ text }) => text);

describe("amendments", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let [zambia, kenya, nigeria, ghana]: Client[] = [];
  /** Each test amends a new text, which Zambia proposed. */
  let text: TestText;
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 4, furtherDelegates: ["ADVISER"] });
    roundTable = await openRoundTable(conference);
    [zambia, kenya, nigeria, ghana] = conference.africanHeads.map((ref) => roundTable.heads.get(ref)!);
  });
  beforeEach(async () => {
    text = await proposeText(zambia!, roundTable.agendaItemId);
  });

  const paragraph = (index: number) => text.paragraphIds[index]!;
  const propose = (head: Client, input: object, fields = "id symbol state baseVersion") =>
    head.mutate(
      "proposeAmendment",
      { recommendationId: text.id, expectedVersion: 1, ...input },
      `amendment { ${fields} }`,
    );
  /** Proposes an amendment and has the chair rule it in order. Returns its id. */
  const proposeInOrder = async (head: Client, input: object): Promise<string> => {
    const answer = await propose(head, input);
    if (!answer.amendment) throw new Error(JSON.stringify(answer));
    const { id: amendmentId } = answer.amendment;
    await roundTable.chair.mutate("ruleOnAmendment", { amendmentId, isInOrder: true });
    return amendmentId as string;
  };
  const stateOf = async (id: string, fields = "state reason baseVersion") =>
    (await roundTable.chair.send(`query A($id: ID!) { amendment(id: $id) { ${fields} } }`, { id })).data.amendment;
  /** Puts an amendment to the vote and declares the decision. A single vote decides. Returns the ballot's id. */
  const vote = async (amendmentId: string, choice: "FOR" | "AGAINST"): Promise<string> => {
    const ballotId = await openBallot({ ...roundTable, recommendationId: text.id }, { amendmentId });
    await kenya!.execute("CastVote", { ballotId, choice });
    await roundTable.chair.execute("CloseBallot", { ballotId });
    await roundTable.chair.mutate("declareDecision", { ballotId });
    return ballotId;
  };

  it("hides amendments from people of other round tables, and lets only delegates who may speak propose them", async () => {
    const amendmentId = await proposeInOrder(kenya!, { kind: "DELETE", paragraphId: paragraph(3) });
    const americas = await conference.as("facilitator-americas");
    expect(await propose(americas, { kind: "DELETE", paragraphId: paragraph(3) })).toMatchObject({ code: "NOT_FOUND" });
    for (const [mutation, more] of [
      ["ruleOnAmendment", { isInOrder: true }],
      ["acceptAmendment", {}],
      ["withdrawAmendment", {}],
    ] as const)
      expect(await americas.mutate(mutation, { amendmentId, ...more })).toMatchObject({ code: "NOT_FOUND" });
    expect(
      (await americas.send("query A($id: ID!) { amendment(id: $id) { id } }", { id: amendmentId })).data.amendment,
    ).toBeNull();
    for (const person of [await conference.as("adviser-ke"), roundTable.chair, await conference.as("observer-africa")])
      expect(await propose(person, { kind: "DELETE", paragraphId: paragraph(3) })).toMatchObject({
        code: "NOT_ENTITLED",
      });
    expect(await kenya!.mutate("ruleOnAmendment", { amendmentId, isInOrder: true })).toMatchObject({
      code: "NOT_ENTITLED",
    });
    expect(await kenya!.mutate("acceptAmendment", { amendmentId })).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await zambia!.mutate("withdrawAmendment", { amendmentId })).toMatchObject({ code: "NOT_ENTITLED" });
  });

  it("creates one amendment for each idempotency key, and rejects an amendment to an outdated version", async () => {
    const input = { kind: "DELETE", paragraphId: paragraph(4), idempotencyKey: `a-${text.id}` };
    const answers = await Promise.all([1, 2, 3].map(() => propose(kenya!, input)));
    expect(new Set(answers.map(({ amendment }) => amendment.id)).size).toBe(1);
    const { symbol } = await recommendationOf(kenya!, text.id, "symbol");
    expect(symbol).toMatch(new RegExp(`^${conference.series}/1/AFR/R\\.\\d+$`));
    expect(answers[0].amendment).toMatchObject({ symbol: `${symbol}/A.1` });
    expect(await propose(kenya!, { ...input, paragraphId: paragraph(3) })).toMatchObject({
      code: "IDEMPOTENCY_CONFLICT",
    });
    expect(await propose(kenya!, { kind: "DELETE", paragraphId: paragraph(3), expectedVersion: 2 })).toMatchObject({
      code: "STALE_VERSION",
    });
  });

  it("rejects an invalid amendment and names the invalid field", async () => {
    const other = await proposeText(zambia!, roundTable.agendaItemId);
    const parentId = await proposeInOrder(kenya!, {
      kind: "REPLACE",
      paragraphId: paragraph(2),
      text: "Recommends nothing.",
    });
    const subAmendment = await proposeInOrder(ghana!, { kind: "REPLACE", parentId, text: "Recommends little." });
    const deletion = await proposeInOrder(kenya!, { kind: "DELETE", paragraphId: paragraph(3) });
    const cases: [object, string, RegExp][] = [
      [{ kind: "ADD" }, "text", /needs text/],
      [{ kind: "ADD", paragraphId: paragraph(1), text: "x" }, "paragraphId", /takes no/],
      [{ kind: "DELETE", paragraphId: paragraph(1), text: "x" }, "text", /takes no/],
      [{ kind: "DELETE", paragraphId: other.paragraphIds[0] }, "paragraphId", /current version/],
      [{ kind: "REPLACE", paragraphId: paragraph(2), text: texts[2] }, "text", /already reads so/],
      [{ kind: "REPLACE", paragraphId: paragraph(2), text: "a\n\nb", levels: [] }, "levels", /adds 1/],
      [{ kind: "ADD", text: texts[3], afterParagraphId: paragraph(4) }, "text", /already has/],
      [{ kind: "ADD", text: "x", afterParagraphId: paragraph(0) }, "afterParagraphId", /that kind/],
      [{ kind: "MOVE", paragraphId: paragraph(2) }, "afterParagraphId", /there already/],
      [{ kind: "MOVE", paragraphId: paragraph(2), afterParagraphId: paragraph(2) }, "afterParagraphId", /no other/],
      [{ kind: "ADD", parentId, text: "x" }, "kind", /REPLACE/],
      [{ kind: "REPLACE", parentId, text: "Recommends nothing." }, "text", /changes no words/],
      [{ kind: "REPLACE", parentId: subAmendment, text: "x" }, "parentId", /one level/],
      [{ kind: "REPLACE", parentId: deletion, text: "x" }, "parentId", /no text/],
    ];
    const query = `mutation ($input: ProposeAmendmentInput!) { proposeAmendment(input: $input) { ... on DomainError { code message } ... on InvalidInput { field } } }`;
    const answers = await Promise.all(
      cases.map(([input]) =>
        kenya!.send(query, { input: { recommendationId: text.id, expectedVersion: 1, ...input } }),
      ),
    );
    expect(answers.map(({ data }) => data.proposeAmendment)).toEqual(
      cases.map(([, field, message]) => ({
        code: "INVALID_INPUT",
        field,
        message: expect.stringMatching(message),
      })),
    );
  });

  it("rejects an amendment that deletes the only paragraph of a text", async () => {
    const { recommendation } = await zambia!.mutate(
      "proposeRecommendation",
      { agendaItemId: roundTable.agendaItemId, title: "One", text: "One." },
      "recommendation { id currentVersion { paragraphs { paragraphId } } }",
    );
    const { paragraphId } = recommendation.currentVersion.paragraphs[0];
    expect(await propose(kenya!, { recommendationId: recommendation.id, kind: "DELETE", paragraphId })).toMatchObject({
      code: "INVALID_INPUT",
      message: expect.stringContaining("no text"),
    });
  });

  it("lets the chair rule once on each amendment, and requires a reason if it is not in order", async () => {
    const { amendment } = await propose(kenya!, {
      kind: "REPLACE",
      paragraphId: paragraph(2),
      text: "Recommends nothing.",
    });
    const { amendment: subAmendment } = await propose(ghana!, {
      kind: "REPLACE",
      parentId: amendment.id,
      text: "Recommends little.",
    });
    const rule = (more: object) =>
      roundTable.chair.mutate(
        "ruleOnAmendment",
        { amendmentId: amendment.id, ...more },
        "amendment { state reason settledAt }",
      );
    expect(await rule({ isInOrder: false })).toMatchObject({ code: "INVALID_INPUT" });
    expect(await zambia!.mutate("acceptAmendment", { amendmentId: amendment.id })).toMatchObject({
      code: "INVALID_STATE",
    });
    expect(await rule({ isInOrder: false, reason: "It says the opposite." })).toMatchObject({
      amendment: { state: "OUT_OF_ORDER", reason: "It says the opposite.", settledAt: expect.any(String) },
    });
    expect(await rule({ isInOrder: true })).toMatchObject({ code: "INVALID_STATE" });
    expect(await stateOf(subAmendment.id)).toMatchObject({
      state: "LAPSED",
      reason: expect.stringContaining("not in order"),
    });
  });

  it("shows the text as amended, the voting order, and how an adoption would affect other amendments", async () => {
    const replacement = await proposeInOrder(kenya!, {
      kind: "REPLACE",
      paragraphId: paragraph(2),
      text: `All in all, ${texts[2]}`,
    });
    const deletion = await proposeInOrder(nigeria!, { kind: "DELETE", paragraphId: paragraph(2) });
    const addition = await proposeInOrder(ghana!, {
      kind: "ADD",
      afterParagraphId: paragraph(2),
      text: "Thanks the host.",
    });
    const subAmendment = await proposeInOrder(ghana!, {
      kind: "REPLACE",
      parentId: addition,
      text: "Warmly thanks the host.",
    });
    const shift = await proposeInOrder(ghana!, { kind: "MOVE", paragraphId: paragraph(4), afterParagraphId: null });
    const { votingOrder } = await recommendationOf(
      roundTable.chair,
      text.id,
      "votingOrder { rank distance reason amendment { id } }",
    );
    expect(votingOrder.map((place: any) => place.amendment.id)).toEqual([
      deletion,
      replacement,
      subAmendment,
      addition,
      shift,
    ]);
    expect(votingOrder[0].reason).toBe("Removes operative paragraph 1 (9 words): furthest from the text.");
    expect(votingOrder[2].reason).toBe("Changes 2 of the 3 words of A.3, so it is voted on first.");
    expect(votingOrder[4]).toMatchObject({ rank: 5, distance: 0 });
    const { ifAdopted, preview } = await stateOf(
      deletion,
      "ifAdopted { effect reason amendment { id } } preview { number text }",
    );
    expect(ifAdopted).toEqual([
      {
        effect: "LAPSES",
        reason: "Operative paragraph 1 is no longer part of the text.",
        amendment: { id: replacement },
      },
      { effect: "REBASED", reason: "It is now the first paragraph of its kind.", amendment: { id: addition } },
    ]);
    expect(preview).toEqual([
      { number: null, text: texts[0] },
      { number: null, text: texts[1] },
      { number: "1", text: texts[3] },
      { number: "2", text: texts[4] },
    ]);
    const shown = await stateOf(
      subAmendment,
      "preview { text } parent { id subAmendments { id } } paragraph { number }",
    );
    expect(shown.preview[3].text).toBe("Warmly thanks the host.");
    expect(shown.parent).toEqual({ id: addition, subAmendments: [{ id: subAmendment }] });
    expect(await stateOf(replacement, "paragraph { number text }")).toEqual({
      paragraph: { number: "1", text: texts[2] },
    });
  });

  it("makes an amendment part of the text as soon as all sponsors have accepted it, even at the same moment", async () => {
    await Promise.all(
      [nigeria!, ghana!].map((head) => head.mutate("sponsorRecommendation", { recommendationId: text.id })),
    );
    const replace = (newText: string) =>
      proposeInOrder(kenya!, { kind: "REPLACE", paragraphId: paragraph(2), text: newText });
    const friendly = await replace("Recommends access.");
    const hostile = await replace("Recommends nothing.");
    const accept = (head: Client) => head.mutate("acceptAmendment", { amendmentId: friendly }, "amendment { state }");
    const acceptTogether = async () => {
      // The second call changes nothing.
      for (const _ of [1, 2]) expect(await accept(zambia!)).toMatchObject({ amendment: { state: "IN_ORDER" } });
      expect(await stateOf(friendly, "acceptances { delegation { country { code } } }")).toEqual({
        acceptances: [{ delegation: { country: { code: "ZM" } } }],
      });
      const answers = await Promise.all([accept(nigeria!), accept(ghana!), accept(nigeria!), accept(ghana!)]);
      const states = answers.map(({ amendment }) => amendment.state);
      expect(states).toContain("ACCEPTED_BY_SPONSORS");
    };
    const selection =
      "... on AmendmentAcceptedEvent { isAcceptedByAll delegation { country { code } } } ... on RecommendationRevisedEvent { version }";
    expect(await eventsDuring(roundTable, acceptTogether, selection)).toEqual([
      { __typename: "AmendmentAcceptedEvent", isAcceptedByAll: false, delegation: { country: { code: "ZM" } } },
      {
        __typename: "AmendmentAcceptedEvent",
        isAcceptedByAll: false,
        delegation: { country: { code: expect.any(String) } },
      },
      {
        __typename: "AmendmentAcceptedEvent",
        isAcceptedByAll: true,
        delegation: { country: { code: expect.any(String) } },
      },
      { __typename: "RecommendationRevisedEvent", version: 2 },
    ]);
    const { currentVersion } = await recommendationOf(roundTable.chair, text.id, "currentVersion { number }");
    expect(currentVersion.number).toBe(2);
    expect(await paragraphTextsOf(zambia!, text.id)).toEqual([
      ...texts.slice(0, 2),
      "Recommends access.",
      ...texts.slice(3),
    ]);
    // The round table can still vote on another text for this paragraph.
    expect(await stateOf(hostile)).toEqual({ state: "IN_ORDER", reason: null, baseVersion: 2 });
  });

  it("counts a sponsor's own amendment as accepted by it, and does not wait for a delegation that is no longer a sponsor", async () => {
    for (const head of [nigeria!, ghana!]) await head.mutate("sponsorRecommendation", { recommendationId: text.id });
    const amendmentId = await proposeInOrder(nigeria!, { kind: "DELETE", paragraphId: paragraph(4) });
    const accept = async () =>
      (await zambia!.mutate("acceptAmendment", { amendmentId }, "amendment { state }")).amendment;
    expect(await accept()).toEqual({ state: "IN_ORDER" });
    await ghana!.mutate("withdrawSponsorship", { recommendationId: text.id });
    // The server checks this when a sponsor accepts the amendment, here for the second time.
    expect(await accept()).toEqual({ state: "ACCEPTED_BY_SPONSORS" });
    expect(await accept()).toEqual({ state: "ACCEPTED_BY_SPONSORS" });
    expect(await paragraphTextsOf(zambia!, text.id)).toEqual(texts.slice(0, 4));
  });

  it("lets the proposer of an amendment accept changes to it, after which all sponsors must accept it again", async () => {
    await nigeria!.mutate("sponsorRecommendation", { recommendationId: text.id });
    const amendmentId = await proposeInOrder(kenya!, {
      kind: "ADD",
      afterParagraphId: paragraph(4),
      text: "Thanks the host.",
    });
    await zambia!.mutate("acceptAmendment", { amendmentId });
    const subAmendment = await proposeInOrder(ghana!, {
      kind: "REPLACE",
      parentId: amendmentId,
      text: "Warmly thanks the host.",
    });
    expect(await nigeria!.mutate("acceptAmendment", { amendmentId })).toMatchObject({ code: "INVALID_STATE" });
    expect(await zambia!.mutate("acceptAmendment", { amendmentId: subAmendment })).toMatchObject({
      code: "NOT_ENTITLED",
    });
    expect(await kenya!.mutate("acceptAmendment", { amendmentId: subAmendment }, "amendment { state }")).toMatchObject({
      amendment: { state: "ACCEPTED_BY_SPONSORS" },
    });
    expect(await stateOf(amendmentId, "text proposedText acceptances { acceptedAt }")).toEqual({
      text: "Warmly thanks the host.",
      proposedText: "Thanks the host.",
      acceptances: [],
    });
    for (const head of [nigeria!, zambia!]) await head.mutateAsRead("acceptAmendment", { amendmentId });
    expect((await paragraphTextsOf(zambia!, text.id)).at(-1)).toBe("Warmly thanks the host.");
  });

  it("changes the text when an amendment is adopted, adjusts the other amendments and keeps contradicted ones for the chair", async () => {
    const replace = (head: Client, newText: string) =>
      proposeInOrder(head, { kind: "REPLACE", paragraphId: paragraph(2), text: newText });
    const first = await replace(kenya!, "Recommends access.");
    const second = await replace(nigeria!, "Recommends nothing.");
    const addition = await proposeInOrder(ghana!, {
      kind: "ADD",
      afterParagraphId: paragraph(2),
      text: "Thanks the host.",
    });
    const subAmendment = await proposeInOrder(ghana!, {
      kind: "REPLACE",
      parentId: second,
      text: "Recommends little.",
    });
    const { preview } = await stateOf(first, "preview { text }");
    await vote(first, "FOR");
    expect(await paragraphTextsOf(zambia!, text.id)).toEqual(preview.map((one: any) => one.text));
    expect(await stateOf(first)).toMatchObject({ state: "ADOPTED", baseVersion: 1 });
    expect(await stateOf(second, "state text")).toEqual({ state: "IN_ORDER", text: "Recommends nothing." });
    expect(await stateOf(subAmendment, "state text")).toEqual({ state: "IN_ORDER", text: "Recommends little." });
    expect(await stateOf(addition)).toMatchObject({ state: "IN_ORDER", baseVersion: 2 });
    await vote(addition, "AGAINST");
    expect(await stateOf(addition)).toMatchObject({ state: "REJECTED", baseVersion: 2 });
    expect(await paragraphTextsOf(zambia!, text.id)).toEqual([
      ...texts.slice(0, 2),
      "Recommends access.",
      ...texts.slice(3),
    ]);
    // The database rejects changes to a settled amendment.
    const attempt = server.sql("UPDATE amendment SET state = 'ADOPTED' WHERE id = $1", [addition]);
    await expect(attempt).rejects.toMatchObject({ code: "23000" });
  });

  it("have a voting order before the chair rules on them, and a vote out of order causes a warning", async () => {
    const ids: string[] = [];
    for (const index of [4, 3, 2])
      ids.push((await propose(kenya!, { kind: "DELETE", paragraphId: paragraph(index) })).amendment.id);
    const fields = "votingOrder { reason amendment { id } }";
    const { votingOrder } = await recommendationOf(roundTable.chair, text.id, fields);
    expect(votingOrder.map(({ amendment }: any) => amendment.id).toSorted()).toEqual(ids.toSorted());
    const last = votingOrder[2].amendment.id;
    const input = { recommendationId: text.id, amendmentId: last };
    const { warnings } = await roundTable.chair.mutate("openBallot", input, "warnings");
    expect(warnings).toEqual([
      `A.${ids.indexOf(votingOrder[0].amendment.id) + 1} comes first. ${votingOrder[0].reason}`,
    ]);
  });

  it("warns the chair about a vote out of order, and allows no change to the text while an amendment is put to the vote", async () => {
    const shift = await proposeInOrder(kenya!, { kind: "MOVE", paragraphId: paragraph(4), afterParagraphId: null });
    const deletion = await proposeInOrder(kenya!, { kind: "DELETE", paragraphId: paragraph(3) });
    await propose(ghana!, { kind: "DELETE", paragraphId: paragraph(2) });
    const open = (more: object) =>
      roundTable.chair.mutate(
        "openBallot",
        { recommendationId: text.id, ...more },
        "ballot { id amendment { state } } warnings",
      );
    const { ballot, warnings } = await open({ amendmentId: shift, mode: "CONSENSUS", tallyVisibility: "HIDDEN" });
    expect(ballot.amendment.state).toBe("PUT_TO_VOTE");
    expect(warnings).toEqual([expect.stringMatching(/^A\.2 comes first\. Removes/)]);
    expect(await zambia!.mutate("acceptAmendment", { amendmentId: deletion })).toMatchObject({ code: "INVALID_STATE" });
    expect(await kenya!.mutate("withdrawAmendment", { amendmentId: shift })).toMatchObject({ code: "INVALID_STATE" });
    expect(await propose(kenya!, { kind: "DELETE", paragraphId: paragraph(2) })).toMatchObject({
      code: "INVALID_STATE",
    });
    const revision = { recommendationId: text.id, expectedVersion: 1, text: "Other." };
    expect(await zambia!.mutate("reviseRecommendation", revision)).toMatchObject({ code: "INVALID_STATE" });
    // An objection ends the ballot, but its result is hidden until it is declared.
    await nigeria!.mutate("objectToConsensus", { ballotId: ballot.id });
    expect(await open({ amendmentId: deletion })).toMatchObject({
      code: "INVALID_STATE",
      message: expect.stringContaining("put to the vote"),
    });
    await roundTable.chair.mutate("declareDecision", { ballotId: ballot.id });
    expect(await stateOf(shift)).toMatchObject({ state: "IN_ORDER" });
    expect(await open({})).toMatchObject({
      code: "INVALID_STATE",
      message: expect.stringMatching(/Not settled yet: \S+\/A\.1, \S+\/A\.2, \S+\/A\.3\.$/),
    });
  });

  it("does not repeat the vote on a rejected amendment while a later vote on the whole text stands", async () => {
    const amendmentId = await proposeInOrder(kenya!, { kind: "DELETE", paragraphId: paragraph(3) });
    const rejection = await vote(amendmentId, "AGAINST");
    const ballotId = await openBallot({ ...roundTable, recommendationId: text.id }, { tallyVisibility: "HIDDEN" });
    await kenya!.execute("CastVote", { ballotId, choice: "FOR" });
    await roundTable.chair.execute("CloseBallot", { ballotId });
    const secretariat = await conference.as("secretariat");
    const annul = async (id: string) => {
      await roundTable.chair.mutate("proposeAnnulment", { ballotId: id, reason: "Counted in the wrong hall." });
      return secretariat.mutate("confirmAnnulment", { ballotId: id }, "ballot { state }");
    };
    expect(await annul(rejection)).toMatchObject({
      code: "INVALID_STATE",
      message: expect.stringContaining("Annul the ballot on the text first."),
    });
    expect(await stateOf(amendmentId)).toMatchObject({ state: "REJECTED" });
    expect(await annul(ballotId)).toMatchObject({ ballot: { state: "ANNULLED" } });
    expect(await annul(rejection)).toMatchObject({ ballot: { state: "ANNULLED" } });
    expect(await stateOf(amendmentId)).toMatchObject({ state: "IN_ORDER" });
    // The text cannot be decided before the amendment is.
    const attempt = roundTable.chair.mutate("openBallot", { recommendationId: text.id });
    expect(await attempt).toMatchObject({ code: "INVALID_STATE", message: expect.stringContaining("A.1") });
  });

  it("adjusts amendments when the sponsor revises the text, and lets amendments to removed paragraphs lapse", async () => {
    const gone = await proposeInOrder(kenya!, { kind: "REPLACE", paragraphId: paragraph(3), text: "Invites nobody." });
    const kept = await proposeInOrder(kenya!, {
      kind: "ADD",
      afterParagraphId: paragraph(3),
      text: "Thanks the host.",
    });
    const taken = await proposeInOrder(ghana!, {
      kind: "REPLACE",
      paragraphId: paragraph(4),
      text: "Requests a report.",
    });
    const [recalling, noting, first] = PARAGRAPHS;
    const paragraphs = [recalling, noting, first, { kind: "OPERATIVE", text: "Requests a report." }];
    await zambia!.mutate("reviseRecommendation", { recommendationId: text.id, expectedVersion: 1, paragraphs });
    expect(await stateOf(gone)).toEqual({
      state: "LAPSED",
      reason: "Operative paragraph 2 is no longer part of the text.",
      baseVersion: 1,
    });
    expect(await stateOf(taken)).toMatchObject({ state: "LAPSED", reason: "Operative paragraph 2 already reads so." });
    expect(await stateOf(kept, "state baseVersion preview { text }")).toEqual({
      state: "IN_ORDER",
      baseVersion: 2,
      preview: [...texts.slice(0, 3), "Thanks the host.", "Requests a report."].map((newText) => ({ text: newText })),
    });
  });

  it("lets amendments lapse when the amendment or the text that they change is withdrawn", async () => {
    const amendmentId = await proposeInOrder(kenya!, {
      kind: "ADD",
      afterParagraphId: paragraph(3),
      text: "Thanks the host.",
    });
    const subAmendment = await proposeInOrder(nigeria!, {
      kind: "REPLACE",
      parentId: amendmentId,
      text: "Thanks all.",
    });
    // The second call changes nothing.
    for (const _ of [1, 2])
      expect(await kenya!.mutate("withdrawAmendment", { amendmentId }, "amendment { state }")).toMatchObject({
        amendment: { state: "WITHDRAWN" },
      });
    const lapsed = { state: "LAPSED", reason: expect.stringContaining("withdrawn") };
    expect(await stateOf(subAmendment)).toMatchObject(lapsed);
    const others = [
      await proposeInOrder(kenya!, { kind: "DELETE", paragraphId: paragraph(2) }),
      (await propose(ghana!, { kind: "DELETE", paragraphId: paragraph(3) })).amendment.id,
    ];
    await zambia!.mutate("withdrawRecommendation", { recommendationId: text.id });
    for (const id of others) expect(await stateOf(id)).toMatchObject(lapsed);
    expect(await propose(kenya!, { kind: "DELETE", paragraphId: paragraph(2) })).toMatchObject({
      code: "INVALID_STATE",
    });
  });

  it("rejects amendments while a ballot on the text is open, and until its decision is declared", async () => {
    const ballotId = await openBallot({ ...roundTable, recommendationId: text.id }, { tallyVisibility: "HIDDEN" });
    const attempt = () => propose(kenya!, { kind: "DELETE", paragraphId: paragraph(2) });
    expect(await attempt()).toMatchObject({ reason: "TEXT_PUT_TO_VOTE", message: expect.stringContaining("open") });
    await kenya!.execute("CastVote", { ballotId, choice: "FOR" });
    await roundTable.chair.execute("CloseBallot", { ballotId });
    expect(await attempt()).toMatchObject({ code: "INVALID_STATE", message: expect.stringContaining("declared") });
  });

  it("sends an event with an amendment to all subscribers, and executes the selection once per kind of viewer", async () => {
    const executions = () => metricOf(server, "live_executions_total");
    const selection = `__typename ... on AmendmentProposedEvent { amendment {
      symbol kind state text addsKind proposedBy { id } acceptances { acceptedAt } ifAdopted { effect } preview { text texts { locale } } paragraph { text }
      recommendation { votingOrder { reason } sponsors { sponsoredAt } currentVersion { languages { conformity } diff { change } paragraphsHash } } } }`;
    const subscribers = [kenya!, nigeria!, ghana!, await conference.as("observer-africa")];
    const watches = await Promise.all(subscribers.map((client) => followRoundTable(client, roundTable.id, selection)));
    // Once this event has arrived, all subscriptions have caught up.
    await kenya!.execute("PostComment", { recommendationId: text.id, body: "Comes first." });
    for (const watch of watches) await watch.until(1);
    const before = await executions();
    await propose(kenya!, { kind: "DELETE", paragraphId: paragraph(2) });
    for (const watch of watches) await watch.until(2);
    // One execution for the delegates and one for the observer.
    expect((await executions()) - before).toBe(2);
    for (const watch of watches) {
      expect(watch.messages[1].errors).toBeUndefined();
      expect(watch.messages[1].data).toEqual(watches[0]!.messages[1].data);
      watch.stop();
    }
    expect(watches[0]!.messages[1].data.roundTableEvents.amendment.symbol).toMatch(/A\.1$/);
  });
});
