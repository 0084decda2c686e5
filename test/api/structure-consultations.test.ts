import { describe, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { openConsultation, timeIn } from "../support/consultation.js";
import { useServer } from "../support/server.js";
import { change as succeed, idsByCode } from "../support/structure.js";

const server = useServer();

/** An open consultation. Five African bureaus have chosen the first option, and five are silent: just enough for a total. */
async function arrange(secondsToClose?: number) {
  const conference = await buildConference(server, { africanDelegations: 10 });
  const conferenceId = conference.id;
  const secretariat = await conference.as("secretariat");
  const idOf = await idsByCode(server, conferenceId);
  const consultationId = await openConsultation(secretariat, conferenceId, secondsToClose);
  for (const ref of conference.africanHeads.slice(0, 5)) {
    const head = await conference.as(ref);
    await succeed(head, "saveAnswerPart", { consultationId, questionNumber: 2, choices: [1], expectedVersion: 0 });
    await succeed(head, "submitAnswer", { consultationId, expectedVersion: 1 });
  }
  const change = (name: string, input: object, fields?: string): Promise<any> =>
    succeed(secretariat, name, input, fields);
  const read = async (fields: string): Promise<any> =>
    (await secretariat.send(`{ node(id: "${consultationId}") { ... on Consultation { ${fields} } } }`)).data.node;
  return {
    conferenceId,
    consultationId,
    secretariat,
    idOf,
    change,
    read,
    close: () => change("closeConsultation", { consultationId }),
    move: (code: string) => change("changeDelegation", { delegationId: idOf(code), regionId: idOf("AMERICAS") }),
    withdraw: (code: string) => change("withdrawDelegation", { delegationId: idOf(code) }),
    totals: async () => (await read("totals { bureauCount region { code } }")).totals,
  };
}

const IN_AFRICA = [{ bureauCount: 5, region: { code: "AFRICA" } }];
/** For all regions that are too small to be shown on their own. */
const IN_THE_REST = [{ bureauCount: 5, region: null }];

describe("a closed consultation", () => {
  it.each(["move", "withdraw"] as const)("keeps its totals and themes when we %s countries", async (action) => {
    const arranged = await arrange();
    const { consultationId, idOf, change, read, close, totals } = arranged;
    await close();
    expect(await totals()).toEqual(IN_AFRICA);
    for (const code of ["ZM", "ML"]) await arranged[action](code);
    expect(await totals()).toEqual(IN_AFRICA);
    const themes = [{ title: "Training", delegationIds: ["ZM", "KE", "NG", "GH", "TZ"].map(idOf) }];
    await change("fileThemes", { consultationId, expectedVersion: (await read("version")).version, themes });
    expect((await read("themes { groups { bureauCount region { code } } }")).themes).toEqual([{ groups: IN_AFRICA }]);
  });

  it("does not count a country that joins, which can then be removed", async () => {
    const { conferenceId, idOf, change, close, withdraw, totals } = await arrange();
    await withdraw("ML");
    await close();
    expect(await totals()).toEqual(IN_THE_REST);
    const input = { conferenceId, delegations: [{ countryCode: "AO", regionId: idOf("AFRICA") }] };
    const { delegations } = await change("addDelegations", input, "delegations { id }");
    expect(await totals()).toEqual(IN_THE_REST);
    const delegationId = delegations[0].id as string;
    expect(await change("withdrawDelegation", { delegationId }, "delegation { id }")).toMatchObject({
      delegation: null,
    });
  });
});

describe("an open consultation", () => {
  it("keeps the answer of a country that leaves", async () => {
    const { close, withdraw, totals } = await arrange();
    await withdraw("ZM");
    await close();
    expect(await totals()).toEqual(IN_AFRICA);
  });

  it.each([
    ["keeps the regions if it is about to close", false, IN_AFRICA],
    ["takes the new regions if it is then extended", true, IN_THE_REST],
  ])("%s", async (_title, isExtended, expected) => {
    const { consultationId, secretariat, change, read, close, move, totals } = await arrange(600);
    await server.sql("UPDATE consultation SET closes_at = clock_timestamp() + interval '29 seconds' WHERE id = $1", [
      consultationId,
    ]);
    await move("ML");
    const extension = {
      consultationId,
      expectedVersion: (await read("version")).version,
      closesAt: await timeIn(secretariat, 600),
    };
    if (isExtended) await change("extendConsultation", extension);
    await close();
    expect(await totals()).toEqual(expected);
  });
});
