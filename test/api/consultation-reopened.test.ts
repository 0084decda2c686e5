import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openConsultation, submitAnswer, writeAnswer } from "../support/consultation.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";

const ANSWER = "submittedAt lastSubmittedAt hasUnsubmittedChanges parts { id text choices }";

describe("an answer that a bureau has reopened", () => {
  const server = useServer();
  let conference: TestConference;
  let secretariat: Client;
  let head: Client;
  beforeAll(async () => {
    conference = await buildConference(server);
    [secretariat, head] = await Promise.all([conference.as("secretariat"), conference.as("head-zm")]);
  });

  const read = async (client: Client, id: string, fields: string): Promise<any> => {
    const { data, errors } = await client.send(`query($id: ID!) { node(id: $id) { ${fields} } }`, { id });
    expect(errors).toBeUndefined();
    return data.node;
  };
  const own = async (id: string) => (await read(head, id, `... on Consultation { myAnswer { ${ANSWER} } }`)).myAnswer;
  const reopened = async (): Promise<string> => {
    const consultationId = await openConsultation(secretariat, conference.id);
    await submitAnswer(head, consultationId, "Submitted.");
    await expectSuccess(head.mutate("reopenAnswer", { consultationId }));
    return consultationId;
  };
  const closeAndRead = async (consultationId: string): Promise<any[]> => {
    await expectSuccess(secretariat.mutate("closeConsultation", { consultationId }));
    return (await read(secretariat, consultationId, `... on Consultation { answers { ${ANSWER} } }`)).answers;
  };

  it("counts if nothing was changed, also for a theme", async () => {
    const consultationId = await reopened();
    const { lastSubmittedAt, submittedAt, hasUnsubmittedChanges } = await own(consultationId);
    expect([submittedAt, hasUnsubmittedChanges]).toEqual([null, false]);
    expect(await closeAndRead(consultationId)).toMatchObject([
      { submittedAt: lastSubmittedAt, parts: [{ text: "Submitted." }] },
    ]);
    const { answers, version } = await read(
      secretariat,
      consultationId,
      "... on Consultation { version answers { delegation { id } } }",
    );
    const themes = [{ title: "Training", delegationIds: [answers[0].delegation.id] }];
    await expectSuccess(secretariat.mutate("fileThemes", { consultationId, expectedVersion: version, themes }));
  });

  it("counts as it was submitted, and the secretariat never sees the changes", async () => {
    const consultationId = await reopened();
    await expectSuccess(writeAnswer(head, consultationId, "Second thoughts.", 1));
    await expectSuccess(
      head.mutate("saveAnswerPart", { consultationId, questionNumber: 2, expectedVersion: 0, choices: [2] }),
    );
    await expectSuccess(head.mutate("reopenAnswer", { consultationId })); // a retry keeps the draft
    const { parts } = await own(consultationId);
    expect(parts).toMatchObject([{ text: "Second thoughts." }, { choices: [2] }]);
    expect(await closeAndRead(consultationId)).toMatchObject([
      { hasUnsubmittedChanges: null, parts: [{ text: "Submitted." }] },
    ]);
    expect(await read(secretariat, parts[0].id, "... on AnswerPart { text }")).toEqual({ text: "Submitted." });
    expect(await own(consultationId)).toMatchObject({ hasUnsubmittedChanges: true, parts: [{ text: "Submitted." }] });
  });

  it("is replaced by a newer one, but not by an empty one", async () => {
    const consultationId = await reopened();
    await expectSuccess(writeAnswer(head, consultationId, "", 1));
    expect(await head.mutate("submitAnswer", { consultationId, expectedVersion: 2 })).toMatchObject({
      reason: "ANSWER_EMPTY",
    });
    await expectSuccess(writeAnswer(head, consultationId, "Newer.", 2));
    await expectSuccess(head.mutate("submitAnswer", { consultationId, expectedVersion: 3 }));
    expect((await writeAnswer(head, consultationId, "Late.", 3)).reason).toBe("ANSWER_SUBMITTED");
    expect(await closeAndRead(consultationId)).toMatchObject([{ parts: [{ text: "Newer." }] }]);
  });
});
