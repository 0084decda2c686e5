import { describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { adoptWithSlip, proposeCorrigendum } from "../support/corrigenda.js";
import { participationOf } from "../support/delegations.js";
import { noticesOf } from "../support/notices.js";
import { openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";

const server = useServer();

/** A proposal: the input that names it, and the field of a text that says whether the viewer may confirm it. */
const SUBJECTS = {
  Annulment: {
    mayConfirm: "ballots { annulment { mayConfirm } }",
    async propose(by: Client, textId: string): Promise<object> {
      const ballotId = (await recommendationOf(by, textId, "ballots { id }")).ballots[0].id;
      await expectSuccess(by.mutate("proposeAnnulment", { ballotId, reason: "Miscounted" }));
      return { ballotId };
    },
  },
  Corrigendum: {
    mayConfirm: "proposedCorrigenda { mayConfirm }",
    propose: async (by: Client, textId: string) => ({ corrigendumId: await proposeCorrigendum(by, textId) }),
  },
};

async function meet() {
  const conference = await buildConference(server, { africanDelegations: 1 });
  const africa = await openRoundTable(conference);
  const [secretariat, textId] = [await conference.as("secretariat"), await adoptWithSlip(conference, africa)];
  return { conference, africa, chair: africa.chair, secretariat, textId };
}

const told = (kind: string, ...people: Client[]): Promise<boolean[]> =>
  Promise.all(people.map(async (one) => (await noticesOf(one)).some((notice) => notice.kind === kind)));

describe.each(["Annulment", "Corrigendum"] as const)("%s", (name) => {
  const { propose, mayConfirm } = SUBJECTS[name];
  const kind = `${name.toUpperCase()}_PROPOSED`;
  const isOffered = async (client: Client, textId: string) =>
    JSON.stringify(await recommendationOf(client, textId, mayConfirm)).includes("true");

  it("tells only those who can confirm it, until it is withdrawn or confirmed", async () => {
    const { conference, africa, chair, secretariat, textId } = await meet();
    const people = [chair, secretariat, africa.heads.get("head-zm")!, await conference.as("facilitator-plenary")];
    const first = await propose(chair, textId);
    expect(await told(kind, ...people)).toEqual([false, true, false, false]);
    expect([await isOffered(chair, textId), await isOffered(secretariat, textId)]).toEqual([false, true]);
    await expectSuccess(chair.mutate(`withdraw${name}`, first));
    expect(await told(kind, ...people)).not.toContain(true);
    const second = await propose(secretariat, textId);
    expect(await told(kind, ...people)).toEqual([true, false, false, false]);
    await expectSuccess(chair.mutate(`confirm${name}`, second));
    expect(await told(kind, ...people)).not.toContain(true);
  });

  it("tells a vice-chair who is appointed while it waits", async () => {
    const { conference, africa, secretariat, textId } = await meet();
    await propose(secretariat, textId);
    const other = await conference.as("facilitator-plenary");
    const office = { roundTableId: africa.id, participationId: await participationOf(other), role: "VICE_CHAIR" };
    await expectSuccess(secretariat.mutate("appoint", office));
    expect(await told(kind, other)).toEqual([true]);
  });

  it("counts a person with both offices once, also with a token, and tells a person who is added later", async () => {
    const { conference, africa, chair, secretariat, textId } = await meet();
    const conferenceId = conference.id;
    const office = { roundTableId: africa.id, participationId: await participationOf(secretariat), role: "VICE_CHAIR" };
    await expectSuccess(secretariat.mutate("appoint", office));
    const { token } = await secretariat.mutate(
      "createApiToken",
      { conferenceId, name: "Own", scopes: ["TRANSLATIONS"] },
      "token",
    );
    const input = await propose(secretariat, textId);
    expect(await told(kind, secretariat, chair)).toEqual([false, false]);
    for (const one of [secretariat, chair]) {
      expect(await isOffered(one, textId)).toBe(false);
      expect(await one.mutate(`confirm${name}`, input)).toMatchObject({
        code: "SECOND_PERSON_NEEDED",
        message: expect.stringContaining("addStaff"),
      });
    }
    const byToken = await server
      .client(token)
      .send(`mutation ($input: Confirm${name}Input!) { confirm${name}(input: $input) { __typename } }`, { input });
    expect(JSON.stringify(byToken)).toMatch(/NotEntitled|FORBIDDEN/);

    const added = { conferenceId, name: "Colleague", isSecretariat: true };
    const { participation } = await expectSuccess(secretariat.mutate("addStaff", added, "participation { id }"));
    const { accessCode } = await secretariat.mutate(
      "issueAccessCode",
      { participationId: participation.id },
      "accessCode",
    );
    const colleague = await server.signIn(accessCode);
    expect(await told(kind, colleague)).toEqual([true]);
    await expectSuccess(colleague.mutate(`confirm${name}`, input));
  });
});

it("after the close, only the notice about a corrigendum stays, because nobody can annul a ballot any more", async () => {
  const { africa, chair, secretariat, textId } = await meet();
  for (const { propose } of Object.values(SUBJECTS)) await propose(chair, textId);
  await expectSuccess(chair.mutate("closeRoundTable", { roundTableId: africa.id }));
  expect((await noticesOf(secretariat)).map(({ kind }) => kind)).toEqual(["CORRIGENDUM_PROPOSED"]);
});
