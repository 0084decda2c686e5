import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, importConference, seriesCode, type TestConference } from "../support/conference.js";
import { picture, uploadEmblem } from "../support/emblems.js";
import { expectSuccess } from "../support/presentation.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";

const server = useServer();
let conference: TestConference;
let [secretariat, delegate]: Client[] = [];
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 1 });
  [secretariat, delegate] = [await conference.as("secretariat"), await conference.as("head-zm")];
});

const MASTHEAD = `query ($id: ID!) { conference(id: $id) {
  ar: organisationName(locale: AR) fr: organisationName(locale: FR) organisationNames { locale } emblem { width height } } }`;
const read = async (client = delegate!, id = conference.id): Promise<any> =>
  (await client.send(MASTHEAD, { id })).data.conference;
const setName = (names: object[], client = secretariat!, conferenceId = conference.id): Promise<any> =>
  client.mutate("setOrganisationName", { conferenceId, names });
const png = (width: number, height: number): Promise<Buffer> => picture(width, height).png().toBuffer();

it("has the name in the reader's language, or else in English, until it is removed", async () => {
  const names = [
    { locale: "FR", text: "Commission\ndes fleuves " },
    { locale: "EN", text: "River Commission" },
  ];
  await expectSuccess(setName(names));
  expect(await read()).toMatchObject({ ar: "River Commission", fr: "Commission des fleuves" });
  expect(await setName([names[0]!, names[0]!])).toMatchObject({ reason: "VALUE_REPEATED" });
  await expectSuccess(setName([]));
  expect(await read()).toMatchObject({ ar: null, fr: null, organisationNames: [] });
});

it("replaces an emblem, keeps it when a file is refused, and removes it", async () => {
  const upload = (file: Buffer): Promise<string> => uploadEmblem(secretariat!, conference.id, file);
  expect(await upload(await png(30, 20))).toBe("204");
  expect(await upload(await picture(1_200, 300).jpeg().toBuffer())).toBe("204");
  expect(await upload((await png(300, 300)).subarray(0, 200))).toBe("400 EMBLEM_DAMAGED");
  expect(await upload(Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>'))).toBe("400 EMBLEM_IS_SVG");
  expect(await upload(Buffer.alloc(2 * 1024 * 1024 + 1))).toBe("413 EMBLEM_TOO_LARGE");
  expect(await upload(await png(6_001, 1))).toBe("413 EMBLEM_TOO_MANY_PIXELS");
  expect((await read()).emblem).toEqual({ width: 600, height: 150 });
  await expectSuccess(mutateTwice(secretariat!, "removeEmblem", { conferenceId: conference.id }));
  expect((await read()).emblem).toBeNull();
});

it("is changed only by the secretariat of the conference in person", async () => {
  const conferenceId = conference.id;
  const stranger = await (await buildConference(server, { africanDelegations: 1 })).as("secretariat");
  for (const [client, refusal, code] of [
    [delegate!, "403 SECRETARIAT_ONLY", "NOT_ENTITLED"],
    [stranger, "404 NOT_FOUND", "NOT_FOUND"],
  ] as const) {
    expect(await uploadEmblem(client, conferenceId, await png(1, 1))).toBe(refusal);
    expect(await setName([], client)).toMatchObject({ code });
    expect(await client.mutate("removeEmblem", { conferenceId })).toMatchObject({ code });
  }
  const { token } = await secretariat!.mutate("createApiToken", { conferenceId, name: "Archive" }, "token");
  expect(await uploadEmblem(server.client(token), conferenceId, await png(1, 1))).toMatch(/^403/);
  expect(await uploadEmblem(server.client(), conferenceId, await png(1, 1))).toMatch(/^401/);
});

it("passes to the next edition, unless its file names another organisation", async () => {
  const series = { code: seriesCode("MAST"), title: "Meetings" };
  const edition = async (number: number, more: object = {}): Promise<[Client, string]> => {
    const days = { startsOn: "2027-05-11", endsOn: "2027-05-11", timeZone: "Europe/Paris" };
    const { id, codes } = await importConference(server, {
      format: "rotunda-conference/1",
      series,
      conference: { number, title: "Meeting", city: "Lyon", ...days, workingLanguages: ["en"], ...more },
      regions: [],
      delegations: [],
      staff: [{ ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] }],
      roundTables: [],
    });
    return [await server.signIn(codes.get("secretariat")!), id];
  };
  const first = await edition(1, { organisation: { fr: "Commission" } });
  await uploadEmblem(...first, await png(30, 20));
  const emblem = { width: 30, height: 20 };
  expect(await read(...(await edition(2)))).toMatchObject({ fr: "Commission", emblem });
  expect(await read(...(await edition(3, { organisation: { fr: "Union" } })))).toMatchObject({ fr: "Union", emblem });
});
