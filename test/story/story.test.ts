import { beforeAll, describe, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import { step } from "../support/step.js";
import { verifiedTrail } from "../support/verified-trail.js";
import { type FiveRegions, importFiveRegions, REGIONS } from "./five-regions.js";

/**
 * Follows a conference from the first drafts in five regions to published conclusions, through the API as people use
 * it. Each step checks what every role sees. Later steps continue from the results of earlier ones.
 */
describe("from a first draft to a published conclusion", () => {
  const server = useServer();
  let story: FiveRegions;
  /** Ids of the regional texts, by the code of their round table. */
  const drafts = new Map<string, string>();
  /** Ids of their copies in the plenary. */
  const copies = new Map<string, string>();
  let merged = "";
  const decided: string[] = [];

  beforeAll(async () => {
    story = await importFiveRegions(server);
  });

  const as = (ref: string) => story.as(ref);
  const roundTableOf = (code: string) => story.roundTables.get(code)!;
  const mutate = async (ref: string, mutation: string, input: object, fields?: string): Promise<any> => {
    const answer = await (await as(ref)).mutate(mutation, input, fields);
    if (answer.code) throw new Error(`${ref} ${mutation}: ${answer.code} ${answer.message}`);
    return answer;
  };
  const errorCodeOf = async (ref: string, mutation: string, input: object): Promise<string> =>
    (await (await as(ref)).mutate(mutation, input)).code;

  /** Returns what each of these people gets from a query, by ref. */
  const resultsFor = async (
    refs: readonly string[],
    query: string,
    variables: object,
    pick: (data: any) => unknown,
  ) => {
    const results: Record<string, unknown> = {};
    for (const ref of refs) {
      const { data, errors } = await (await as(ref)).send(query, variables);
      results[ref] = errors ? errors[0]!.extensions.code : pick(data);
    }
    return results;
  };
  const AFRICANS = ["chair-afr", "rapporteur-afr", "secretariat", "head-zm", "adviser-ke"];
  const OUTSIDERS = ["head-ca", "chair-ame", "watcher", "officer", "head-org"];
  const EVERYBODY = [...AFRICANS, ...OUTSIDERS];
  const all = (refs: readonly string[], value: unknown) => Object.fromEntries(refs.map((ref) => [ref, value]));

  const BALLOT = `query B($b: ID!) { ballot(id: $b) { state turnout { voted } tally { for against } votes { choice } decision { outcome } outlook } }`;
  const ballotFor = (refs: readonly string[], b: string) =>
    resultsFor(
      refs,
      BALLOT,
      { b },
      ({ ballot }) =>
        ballot && [ballot.turnout.voted, ballot.tally, ballot.votes?.length ?? null, ballot.decision?.outcome ?? null],
    );

  const versionOf = async (id: string): Promise<any> =>
    (
      await (
        await as("secretariat")
      ).send(
        `query R($id: ID!) { recommendation(id: $id) { symbol state currentVersion { number paragraphs { paragraphId text } languages { locale conformity missingParagraphs { text } } } } }`,
        { id },
      )
    ).data.recommendation;

  /** Opens a ballot, casts these votes, closes the ballot and declares the decision. Returns the outcome. */
  const decide = async (chair: string, terms: object, votes: Record<string, string>): Promise<string> => {
    const { currentVersion } = await versionOf(terms["recommendationId"]);
    const seen = { ...terms, expectedVersion: currentVersion.number };
    const { ballot } = await mutate(chair, "openBallot", seen, "ballot { id }");
    decided.push(ballot.id);
    for (const [ref, choice] of Object.entries(votes)) await mutate(ref, "castVote", { ballotId: ballot.id, choice });
    await mutate(chair, "closeBallot", { ballotId: ballot.id });
    const declared = await mutate(chair, "declareDecision", { ballotId: ballot.id }, "ballot { decision { outcome } }");
    return declared.ballot.decision.outcome;
  };

  it("leads from first drafts in five regions to published conclusions", async () => {
    await step("1. the credentials officer accepts a delegation, which nobody else can do", async () => {
      const { data } = await (
        await as("head-ng")
      ).send(`query V { viewer { participations { delegation { id credentials mayVote } } } }`);
      const { id, ...before } = data.viewer.participations[0].delegation;
      expect(before).toEqual({ credentials: "PENDING", mayVote: false });
      const verdict = { delegationId: id, decision: "ACCEPTED", reason: "Letter of the minister received." };
      for (const ref of ["secretariat", "chair-afr", "head-ng"])
        expect(await errorCodeOf(ref, "decideCredentials", verdict)).toBe("NOT_ENTITLED");
      const decidedOn = await mutate("officer", "decideCredentials", verdict, "delegation { credentials mayVote }");
      expect(decidedOn.delegation).toEqual({ credentials: "ACCEPTED", mayVote: true });
    });

    await step(
      "2. five round tables open as soon as they have a quorum, and only people who are admitted see them",
      async () => {
        const opening = { roundTableId: roundTableOf("AFR").id };
        expect(await errorCodeOf("chair-afr", "openRoundTable", opening)).toBe("QUORUM_NOT_MET");
        for (const { table, countries } of REGIONS) {
          for (const country of countries)
            await mutate(`head-${country.toLowerCase()}`, "checkIn", { roundTableId: roundTableOf(table).id });
          const chair = `chair-${table.toLowerCase()}`;
          await mutate(chair, "openRoundTable", { roundTableId: roundTableOf(table).id });
          await mutate(chair, "takeUpAgendaItem", { agendaItemId: roundTableOf(table).item });
        }
        const QUORUM =
          "query T($t: ID!) { roundTable(id: $t) { quorum { presentCount requiredCount margin message } } }";
        expect(
          await resultsFor(
            EVERYBODY,
            QUORUM,
            { t: roundTableOf("AFR").id },
            ({ roundTable }) => roundTable?.quorum.message ?? null,
          ),
        ).toEqual({
          ...all(
            AFRICANS,
            "Quorum: 3 of 3 present, 2 required. If two more delegations leave, the round table cannot decide.",
          ),
          ...all(OUTSIDERS, null),
        });
      },
    );

    await step("3. a delegation of each region writes a draft, finds a sponsor and proposes the text", async () => {
      for (const { table, countries } of REGIONS) {
        const [first, second] = countries.map((country) => `head-${country.toLowerCase()}`) as [string, string];
        const paragraphs = [
          { kind: "PREAMBULAR", text: "Recalling that frontline officers need information at once," },
          {
            kind: "OPERATIVE",
            text: "Requests bureaus to grant frontline officers access to the databases of the organisation.",
          },
          { kind: "OPERATIVE", text: `Invites the bureaus of ${table} to report on their progress every year.` },
        ];
        const input = { agendaItemId: roundTableOf(table).item, title: `Access in ${table}`, paragraphs };
        const { recommendation } = await mutate(first, "draftRecommendation", input, "recommendation { id state }");
        expect(recommendation.state).toBe("DRAFT");
        drafts.set(table, recommendation.id);
        await mutate(second, "sponsorRecommendation", { recommendationId: recommendation.id });
        await mutate(first, "proposeDraft", { recommendationId: recommendation.id });
      }
      const TEXT =
        "query R($id: ID!) { recommendation(id: $id) { symbol state sponsors { delegation { country { code } } } } }";
      const shown = {
        symbol: `${story.series}/1/AFR/R.1`,
        state: "PROPOSED",
        sponsors: ["ZM", "KE"].map((code) => ({ delegation: { country: { code } } })),
      };
      expect(await resultsFor(EVERYBODY, TEXT, { id: drafts.get("AFR") }, (data) => data.recommendation)).toEqual({
        ...all(AFRICANS, shown),
        ...all(OUTSIDERS, null),
      });
    });

    await step(
      "4. all sponsors accept one amendment, two others are put to the vote, and the text gets its third version",
      async () => {
        const recommendationId = drafts.get("AFR")!;
        const { currentVersion } = await versionOf(recommendationId);
        const [, access, report] = currentVersion.paragraphs.map((one: any) => one.paragraphId);
        const move = async (ref: string, change: object) => {
          const { amendment } = await mutate(
            ref,
            "proposeAmendment",
            { recommendationId, expectedVersion: (await versionOf(recommendationId)).currentVersion.number, ...change },
            "amendment { id symbol }",
          );
          await mutate("chair-afr", "ruleOnAmendment", { amendmentId: amendment.id, isInOrder: true });
          return amendment;
        };
        expect(
          await errorCodeOf("adviser-ke", "proposeAmendment", {
            recommendationId,
            expectedVersion: 1,
            kind: "DELETE",
            paragraphId: report,
          }),
        ).toBe("NOT_ENTITLED");
        const added = await move("head-ng", {
          kind: "ADD",
          afterParagraphId: access,
          text: "Encourages bureaus to train frontline officers.",
        });
        for (const ref of ["head-zm", "head-ke"]) await mutate(ref, "acceptAmendment", { amendmentId: added.id });
        expect((await versionOf(recommendationId)).currentVersion.number).toBe(2);
        const softer = await move("head-ng", {
          kind: "REPLACE",
          paragraphId: report,
          text: "Invites the bureaus of AFR to report when they can.",
        });
        const gone = await move("head-ke", { kind: "DELETE", paragraphId: report });
        const ORDER =
          "query O($id: ID!) { recommendation(id: $id) { votingOrder { rank reason amendment { symbol } } } }";
        expect(
          await resultsFor(AFRICANS, ORDER, { id: recommendationId }, (data) =>
            data.recommendation.votingOrder.map((one: any) => one.amendment.symbol),
          ),
        ).toEqual(all(AFRICANS, [gone.symbol, softer.symbol]));
        expect(
          await decide(
            "chair-afr",
            { recommendationId, amendmentId: gone.id, mode: "RECORDED" },
            { "head-zm": "AGAINST", "head-ke": "FOR", "head-ng": "AGAINST" },
          ),
        ).toBe("NOT_ADOPTED");
        expect(
          await decide(
            "chair-afr",
            { recommendationId, amendmentId: softer.id, mode: "RECORDED" },
            { "head-zm": "FOR", "head-ke": "AGAINST", "head-ng": "FOR" },
          ),
        ).toBe("ADOPTED");
        const after = await versionOf(recommendationId);
        expect([after.currentVersion.number, after.currentVersion.paragraphs.map((one: any) => one.text)]).toEqual([
          3,
          [
            "Recalling that frontline officers need information at once,",
            "Requests bureaus to grant frontline officers access to the databases of the organisation.",
            "Encourages bureaus to train frontline officers.",
            "Invites the bureaus of AFR to report when they can.",
          ],
        ]);
      },
    );

    await step("5. the African round table votes, and each role sees the tally when it may", async () => {
      const { ballot } = await mutate(
        "chair-afr",
        "openBallot",
        { recommendationId: drafts.get("AFR"), mode: "RECORDED" },
        "ballot { id majority }",
      );
      expect(ballot.majority).toBe("SIMPLE");
      decided.push(ballot.id);
      for (const [ref, choice] of [
        ["head-zm", "FOR"],
        ["head-ke", "FOR"],
        ["head-ng", "AGAINST"],
      ] as const)
        await mutate(ref, "castVote", { ballotId: ballot.id, choice });
      expect(await ballotFor(EVERYBODY, ballot.id)).toEqual({
        ...all(AFRICANS, [3, null, null, null]),
        ...all(OUTSIDERS, null),
      });
      await mutate("chair-afr", "closeBallot", { ballotId: ballot.id });
      const full = [3, { for: 2, against: 1 }, 3, "ADOPTED"];
      const staff = ["chair-afr", "rapporteur-afr", "secretariat"];
      expect(await ballotFor(EVERYBODY, ballot.id)).toEqual({
        ...all(staff, full),
        ...all(["head-zm", "adviser-ke"], [3, null, null, null]),
        ...all(OUTSIDERS, null),
      });
      await mutate("chair-afr", "declareDecision", { ballotId: ballot.id });
      expect(await ballotFor(EVERYBODY, ballot.id)).toEqual({ ...all(AFRICANS, full), ...all(OUTSIDERS, null) });
    });

    await step("6. the other regions adopt their texts by consensus", async () => {
      for (const table of ["AME", "ASP", "EUR", "MENA"])
        expect(await decide(`chair-${table.toLowerCase()}`, { recommendationId: drafts.get(table) }, {})).toBe(
          "ADOPTED",
        );
      for (const id of drafts.values()) expect((await versionOf(id)).state).toBe("ADOPTED");
    });

    await step(
      "7. all five texts are forwarded to the plenary, which sees their origins but not the regional ballots",
      async () => {
        expect(await errorCodeOf("head-zm", "forwardRecommendation", { recommendationId: drafts.get("AFR") })).toBe(
          "NOT_ENTITLED",
        );
        expect(await errorCodeOf("head-ca", "forwardRecommendation", { recommendationId: drafts.get("AFR") })).toBe(
          "NOT_FOUND",
        );
        for (const { table } of REGIONS) {
          const input = { recommendationId: drafts.get(table), agendaItemId: roundTableOf("PL").item };
          const forwarded = await mutate(
            `chair-${table.toLowerCase()}`,
            "forwardRecommendation",
            input,
            "recommendation { state } forwarded { id }",
          );
          // The chair of a region is not admitted to the plenary.
          expect(forwarded).toMatchObject({ recommendation: { state: "FORWARDED" }, forwarded: null });
        }
        const AGENDA =
          "query T($t: ID!) { roundTable(id: $t) { agendaItems { recommendations { id symbol state } } } }";
        const { data } = await (await as("chair-pl")).send(AGENDA, { t: roundTableOf("PL").id });
        const received = data.roundTable.agendaItems[0].recommendations;
        expect(received.map((one: any) => [one.symbol, one.state])).toEqual(
          [1, 2, 3, 4, 5].map((number) => [`${story.series}/1/PL/R.${number}`, "PROPOSED"]),
        );
        REGIONS.forEach(({ table }, index) => copies.set(table, received[index].id));
        const ORIGIN =
          "query R($id: ID!) { recommendation(id: $id) { symbol origins { symbol bodyTitle relation recommendation { ballots { votes { choice } } } } } }";
        const origin = (recommendation: unknown) => [
          { symbol: `${story.series}/1/AFR/R.1`, bodyTitle: "Round table AFR", relation: "FORWARDED", recommendation },
        ];
        const results = await resultsFor(
          ["head-zm", "head-ca", "watcher", "head-org", "chair-ame", "officer"],
          ORIGIN,
          { id: copies.get("AFR") },
          (data) => data.recommendation?.origins ?? null,
        );
        expect(results).toEqual({
          "head-zm": origin({ ballots: expect.arrayContaining([{ votes: expect.any(Array) }]) }),
          ...all(["head-ca", "watcher", "head-org"], origin(null)),
          ...all(["chair-ame", "officer"], null),
        });
      },
    );

    await step(
      "8. the plenary finds paragraphs that the texts have in common, and merges two texts into one with both origins",
      async () => {
        for (const { countries } of REGIONS)
          for (const country of countries)
            await mutate(`head-${country.toLowerCase()}`, "checkIn", { roundTableId: roundTableOf("PL").id });
        await mutate("chair-pl", "openRoundTable", { roundTableId: roundTableOf("PL").id });
        await mutate("chair-pl", "takeUpAgendaItem", { agendaItemId: roundTableOf("PL").item });
        const SIMILAR =
          "query R($id: ID!) { recommendation(id: $id) { currentVersion { paragraphs { number similar(first: 10) { similarity recommendation { symbol } } } } } }";
        const alike = await resultsFor(
          ["head-fr", "chair-pl", "watcher"],
          SIMILAR,
          { id: copies.get("AME") },
          ({ recommendation }) =>
            recommendation.currentVersion.paragraphs[1].similar
              .filter((one: any) => one.similarity === 100)
              .map((one: any) => one.recommendation.symbol)
              .sort(),
        );
        const inPlenary = [
          `${story.series}/1/PL/R.1`,
          `${story.series}/1/PL/R.3`,
          `${story.series}/1/PL/R.4`,
          `${story.series}/1/PL/R.5`,
        ];
        // A forwarded text is found only in the plenary, not twice.
        expect(alike).toEqual(all(["head-fr", "chair-pl", "watcher"], inPlenary));
        const input = {
          agendaItemId: roundTableOf("PL").item,
          recommendationIds: [copies.get("AFR"), copies.get("AME")],
          title: "Access at borders",
        };
        expect(await errorCodeOf("head-zm", "mergeRecommendations", input)).toBe("NOT_ENTITLED");
        const { recommendation } = await mutate(
          "chair-pl",
          "mergeRecommendations",
          input,
          "recommendation { id symbol state origins { symbol relation } currentVersion { paragraphs { text } } }",
        );
        merged = recommendation.id;
        expect(recommendation.origins).toEqual([
          { symbol: `${story.series}/1/PL/R.1`, relation: "MERGED" },
          { symbol: `${story.series}/1/PL/R.2`, relation: "MERGED" },
        ]);
        // Paragraphs that both texts contain appear once.
        expect(recommendation.currentVersion.paragraphs.map((one: any) => one.text)).toEqual([
          "Recalling that frontline officers need information at once,",
          "Requests bureaus to grant frontline officers access to the databases of the organisation.",
          "Encourages bureaus to train frontline officers.",
          "Invites the bureaus of AFR to report when they can.",
          "Invites the bureaus of AME to report on their progress every year.",
        ]);
        for (const table of ["AFR", "AME"]) expect((await versionOf(copies.get(table)!)).state).toBe("MERGED");
      },
    );

    await step(
      "9. the plenary cannot vote until the text exists in four languages, and the error names the missing ones",
      async () => {
        const gate = async (): Promise<any> =>
          (await as("chair-pl")).send(
            `mutation M($input: OpenBallotInput!) { openBallot(input: $input) { __typename ... on LanguageGateClosed { missing } ... on OpenBallotSuccess { ballot { id mode question } } } }`,
            { input: { recommendationId: merged } },
          );
        expect((await gate()).data.openBallot).toEqual({
          __typename: "LanguageGateClosed",
          missing: ["AR", "FR", "ES"],
        });
        const { currentVersion } = await versionOf(merged);
        const file = (locale: string, isConformed: boolean) => {
          const paragraphs = currentVersion.paragraphs.map((one: any, index: number) => ({
            paragraphId: one.paragraphId,
            text: `${locale} ${index + 1}: ${one.text}`,
          }));
          return { recommendationId: merged, expectedVersion: 1, locale, paragraphs, isConformed };
        };
        expect(await errorCodeOf("chair-pl", "fileTranslation", file("AR", true))).toBe("NOT_ENTITLED");
        await mutate("secretariat", "fileTranslation", file("AR", true));
        await mutate("secretariat", "fileTranslation", file("FR", true));
        await mutate("secretariat", "fileTranslation", file("ES", false));
        expect((await gate()).data.openBallot).toEqual({ __typename: "LanguageGateClosed", missing: ["ES"] });
        const LANGUAGES =
          "query R($id: ID!) { recommendation(id: $id) { currentVersion { languages { locale conformity } } } }";
        const states = [
          ["AR", "CONFORMED"],
          ["EN", "ORIGINAL"],
          ["FR", "CONFORMED"],
          ["ES", "DRAFT"],
        ];
        const who = ["chair-pl", "head-jo", "watcher"];
        expect(
          await resultsFor(who, LANGUAGES, { id: merged }, ({ recommendation }) =>
            recommendation.currentVersion.languages.map((one: any) => [one.locale, one.conformity]),
          ),
        ).toEqual(all(who, expect.arrayContaining(states)));
        await mutate("secretariat", "fileTranslation", file("ES", true));
        const opened = (await gate()).data.openBallot;
        expect(opened).toMatchObject({ __typename: "OpenBallotSuccess", ballot: { mode: "CONSENSUS" } });
        decided.push(opened.ballot.id);
      },
    );

    await step(
      "10. a delegation objects to the consensus, which everyone sees, and a two-thirds majority endorses the text",
      async () => {
        const objected = await mutate(
          "head-tn",
          "objectToConsensus",
          { ballotId: decided.at(-1), reason: "Our law does not allow it yet." },
          "ballot { state decision { outcome } recommendation { state } }",
        );
        expect(objected.ballot).toEqual({
          state: "CLOSED",
          decision: null,
          recommendation: { state: "UNDER_CONSIDERATION" },
        });
        const OBJECTIONS =
          "query B($b: ID!) { ballot(id: $b) { objections { reason delegation { country { code } } } } }";
        const who = ["chair-pl", "head-zm", "watcher", "head-org"];
        expect(await resultsFor(who, OBJECTIONS, { b: decided.at(-1) }, (data) => data.ballot.objections)).toEqual(
          all(who, [{ reason: "Our law does not allow it yet.", delegation: { country: { code: "TN" } } }]),
        );
        const votes = Object.fromEntries(
          REGIONS.flatMap(({ countries }) => countries).map((country, index) => [
            `head-${country.toLowerCase()}`,
            country === "TN" ? "AGAINST" : index % 5 === 4 ? "ABSTAIN" : "FOR",
          ]),
        );
        expect(
          await decide("chair-pl", { recommendationId: merged, mode: "RECORDED", majority: "TWO_THIRDS" }, votes),
        ).toBe("ADOPTED");
        const PROOF =
          "query B($b: ID!) { ballot(id: $b) { recommendation { state } decision { proof { evaluated isIntact } recount { isConsistent } } } }";
        expect(await resultsFor(who, PROOF, { b: decided.at(-1) }, (data) => data.ballot)).toEqual(
          all(who, {
            recommendation: { state: "ENDORSED" },
            decision: { proof: { evaluated: "33 ≥ 24; 11 > 1", isIntact: true }, recount: { isConsistent: true } },
          }),
        );
      },
    );

    await step(
      "11. the other texts are endorsed by consensus, and the secretariat arranges the conclusions",
      async () => {
        for (const table of ["ASP", "EUR", "MENA"]) {
          const recommendationId = copies.get(table)!;
          const { currentVersion } = await versionOf(recommendationId);
          for (const locale of ["AR", "FR", "ES"]) {
            const paragraphs = currentVersion.paragraphs.map((one: any) => ({
              paragraphId: one.paragraphId,
              text: `${locale}: ${one.text}`,
            }));
            await mutate("secretariat", "fileTranslation", {
              recommendationId,
              expectedVersion: currentVersion.number,
              locale,
              paragraphs,
              isConformed: true,
            });
          }
          expect(await decide("chair-pl", { recommendationId }, {})).toBe("ADOPTED");
        }
        const endorsed = [merged, ...["ASP", "EUR", "MENA"].map((table) => copies.get(table)!)];
        const arrange = {
          conferenceId: story.conferenceId,
          recommendationIds: endorsed,
          preamble: [
            { locale: "EN", text: "The conference," },
            { locale: "FR", text: "La conférence," },
          ],
          expectedVersion: 0,
        };
        expect(await errorCodeOf("chair-pl", "arrangeConclusions", arrange)).toBe("NOT_ENTITLED");
        await mutate("secretariat", "arrangeConclusions", arrange);
        const who = ["secretariat", "chair-pl", "head-zm", "watcher", "officer"];
        const DRAFT =
          "query C($c: ID!) { conference(id: $c) { conclusionsDocument { publishedAt items { symbol } } } }";
        expect(
          await resultsFor(who, DRAFT, { c: story.conferenceId }, ({ conference }) => conference.conclusionsDocument),
        ).toEqual({
          secretariat: {
            publishedAt: null,
            items: [6, 3, 4, 5].map((number) => ({ symbol: `${story.series}/1/PL/R.${number}` })),
          },
          ...all(["chair-pl", "head-zm", "watcher", "officer"], null),
        });
      },
    );

    await step(
      "12. all participants see the published conclusions, and as much of their origins as they may",
      async () => {
        await mutate("secretariat", "publishConclusions", { conferenceId: story.conferenceId });
        const who = ["secretariat", "chair-afr", "head-zm", "head-org", "watcher", "officer"];
        const DOCUMENT = `query C($c: ID!) { conference(id: $c) { conclusionsDocument { publishedAt hash preamble(locale: FR) items { number symbol origins text(locale: FR) } } } }`;
        const results = await resultsFor(
          who,
          DOCUMENT,
          { c: story.conferenceId },
          ({ conference }) => conference.conclusionsDocument,
        );
        const document = results["officer"] as any;
        expect(results).toEqual(all(who, document));
        expect(document).toMatchObject({
          publishedAt: expect.any(String),
          hash: expect.stringMatching(/^[0-9a-f]{64}$/),
          preamble: "La conférence,",
          items: [{ number: 1, symbol: `${story.series}/1/PL/R.6` }, {}, {}, {}],
        });
        expect(document.items[0].text).toContain("FR 3: Encourages bureaus to train frontline officers.");
        const LINEAGE =
          "query R($id: ID!) { recommendation(id: $id) { lineage { ancestors { symbol depth recommendation { id } } descendants { symbol } } } }";
        const ancestors = await resultsFor(
          ["head-zm", "head-ca", "head-fr"],
          LINEAGE,
          { id: merged },
          ({ recommendation }) =>
            recommendation.lineage.ancestors.map((one: any) => [one.symbol, one.depth, one.recommendation !== null]),
        );
        const line = (afr: boolean, ame: boolean) =>
          expect.arrayContaining([
            [`${story.series}/1/PL/R.1`, 1, true],
            [`${story.series}/1/PL/R.2`, 1, true],
            [`${story.series}/1/AFR/R.1`, 2, afr],
            [`${story.series}/1/AME/R.1`, 2, ame],
          ]);
        expect(ancestors).toEqual({
          "head-zm": line(true, false),
          "head-ca": line(false, true),
          "head-fr": line(false, false),
        });
        const down = await resultsFor(
          ["head-zm", "chair-afr"],
          LINEAGE,
          { id: drafts.get("AFR") },
          ({ recommendation }) => recommendation.lineage.descendants.map((one: any) => one.symbol),
        );
        expect(down).toEqual({ "head-zm": [`${story.series}/1/PL/R.1`, `${story.series}/1/PL/R.6`], "chair-afr": [] });
      },
    );

    await step("13. the conference closes, and an independent recount confirms every decision", async () => {
      for (const { table } of REGIONS)
        await mutate(`chair-${table.toLowerCase()}`, "closeRoundTable", { roundTableId: roundTableOf(table).id });
      await mutate("chair-pl", "closeRoundTable", { roundTableId: roundTableOf("PL").id });
      await mutate("secretariat", "closeConference", { conferenceId: story.conferenceId });
      const RECOUNT =
        "query R($c: ID!) { recount(conferenceId: $c) { isConsistent decisionCount ballots { isConsistent ballot { id } findings { check } } } }";
      const { data, errors } = await (await as("secretariat")).send(RECOUNT, { c: story.conferenceId });
      expect(errors).toBeUndefined();
      expect(data.recount).toMatchObject({ isConsistent: true, decisionCount: decided.length });
      expect(data.recount.ballots.map((one: any) => one.ballot.id).sort()).toEqual([...decided].sort());
      const delegate = await (await as("head-zm")).send(RECOUNT, { c: story.conferenceId });
      expect(delegate.data?.recount ?? null).toBeNull();
    });

    await step("14. the audit trail of the whole conference is intact", async () => {
      const { findings, entries } = await verifiedTrail(server, story.conferenceId);
      expect(findings).toEqual([]);
      expect(entries).toBeGreaterThan(150);
      const { data } = await (await as("secretariat")).send("{ roundTables { code summaryRecord { isIntact } } }");
      expect(data.roundTables.filter(({ summaryRecord }: any) => !summaryRecord.isIntact)).toEqual([]);
    });
  }, 60_000);
});
