import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { useServer } from "../support/server.js";

const FIELDS = "viewer { displayName } newAccessCodes { issuedAt issuedBy }";

/** The notice that shows people that somebody else may have an access code for their account. */
describe("new access codes at the sign-in", () => {
  const server = useServer();
  let conference: TestConference;
  let secretariat: Client;
  beforeAll(async () => {
    conference = await buildConference(server);
    secretariat = await conference.as("secretariat");
  });

  /** Signs in and returns who issued the new codes. */
  const issuersAt = async (accessCode: string): Promise<(string | null)[]> => {
    const { newAccessCodes } = await server.client().mutate("signIn", { accessCode }, FIELDS);
    return newAccessCodes.map((one: any) => one.issuedBy);
  };
  const issue = async (ref: string, replace = false): Promise<string> => {
    const participationId = await participationOf(await conference.as(ref));
    const mutation = replace ? "reissueAccessCode" : "issueAccessCode";
    return (await secretariat.mutate(mutation, { participationId }, "accessCode")).accessCode as string;
  };

  it("are none for a person with one code", async () => {
    const code = conference.codes.get("head-zm")!;
    expect([await issuersAt(code), await issuersAt(code)]).toEqual([[], []]);
  });

  it("are shown once, with the issuer and the time", async () => {
    const code = conference.codes.get("head-ke")!;
    const now = async (): Promise<number> => Number((await server.sql("SELECT clock_timestamp() AS at"))[0].at);
    const before = await now();
    await issue("head-ke");
    const { newAccessCodes } = await server.client().mutate("signIn", { accessCode: code }, FIELDS);
    expect(newAccessCodes).toEqual([{ issuedAt: expect.any(String), issuedBy: "Secretariat" }]);
    expect(Date.parse(newAccessCodes[0].issuedAt)).toBeGreaterThanOrEqual(before);
    expect(Date.parse(newAccessCodes[0].issuedAt)).toBeLessThanOrEqual(await now());
    expect(await issuersAt(code)).toEqual([]);
  });

  it("are shown to the owner even if somebody else has signed in with the new code before", async () => {
    const code = conference.codes.get("head-ng")!;
    const stolen = await issue("head-ng");
    await issuersAt(stolen);
    await issuersAt(stolen);
    expect(await issuersAt(code)).toEqual(["Secretariat"]);
  });

  it("are shown to owners who sign in for the first time", async () => {
    const participationId = await participationOf(await conference.as("head-gh"));
    const badge = await issue("head-gh", true);
    await secretariat.mutate("issueAccessCode", { participationId });
    const issuers = await issuersAt(badge);
    expect(issuers).toHaveLength(3); // the badge, the other code, and the replaced code, with which somebody had signed in
  });

  it("say which one is on a badge, and which one this sign-in has used", async () => {
    const participationIds = [await participationOf(await conference.as("head-zm"))];
    for (const isForBadges of [undefined, true])
      await secretariat.mutate("issueAccessCodes", { participationIds, isForBadges });
    const accessCode = await issue("head-zm");
    const signedIn = await server.client().mutate("signIn", { accessCode }, "newAccessCodes { isForBadge isCurrent }");
    expect(signedIn.newAccessCodes.map(Object.values)).toEqual([
      [false, true],
      [true, false],
      [false, false],
      [false, false],
    ]);
  });

  it("do not include codes that were replaced before anybody used them", async () => {
    const { data } = await secretariat.send(
      "query P($id: ID!) { conference(id: $id) { participants(first: 100) { edges { node { id displayName } } } } }",
      { id: conference.id },
    );
    const person = data.conference.participants.edges.find(({ node }: any) => node.displayName === "Head of UG");
    const replaced = await secretariat.mutate("reissueAccessCode", { participationId: person.node.id }, "accessCode");
    expect(await issuersAt(replaced.accessCode as string)).toEqual([]);
  });
});
