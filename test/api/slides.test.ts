import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { openPresentation } from "../support/presentation.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { people, PEOPLE, type Person, signInViewers, type Viewers } from "../support/viewers.js";

const pdf = (size: number): Buffer =>
  Buffer.concat([Buffer.from("%PDF-1.7\n"), Buffer.alloc(size - 15, "x"), Buffer.from("%%EOF\n")]);

describe("the slides of a presentation", () => {
  const server = useServer();
  let viewers: Viewers;
  let roundTable: OpenRoundTable;
  let presentationId: string;
  beforeAll(async () => {
    viewers = await signInViewers(server);
    roundTable = await openRoundTable(viewers.conference);
    presentationId = await openPresentation(viewers.as.facilitator, roundTable.agendaItemId);
  });

  const send = (client: Client | null, method: string, body?: Buffer, locale = "en"): Promise<Response> =>
    fetch(new URL(`/slides/${presentationId}/${locale}`, server.url), {
      method,
      headers: client ? { authorization: `Bearer ${client.token}` } : {},
      ...(body ? { body: new Uint8Array(body) } : {}),
    });

  it("can be uploaded and replaced, and are downloads that no browser opens", async () => {
    const { facilitator, observer } = viewers.as;
    for (const size of [11 * 1024 * 1024, 700_000]) {
      const file = pdf(size);
      expect((await send(facilitator, "PUT", file)).status).toBe(204);
      const response = await send(observer, "GET");
      expect(Buffer.from(await response.arrayBuffer()).equals(file)).toBe(true);
      expect(Object.fromEntries(response.headers)).toMatchObject({
        "content-type": "application/pdf",
        "content-disposition": 'attachment; filename="slides-en.pdf"',
        "x-content-type-options": "nosniff",
        "content-security-policy": expect.stringContaining("sandbox"),
      });
    }
    expect((await send(observer, "HEAD")).headers.get("content-length")).toBe("700000");
    const query = "query($id: ID!) { node(id: $id) { ... on Presentation { slides { locale size path } } } }";
    expect((await observer.send(query, { id: presentationId })).data.node.slides).toEqual([
      { locale: "EN", size: 700_000, path: `/slides/${presentationId}/en` },
    ]);
  });

  it("can be removed in one language by whoever may upload them", async () => {
    const { facilitator, observer } = viewers.as;
    await send(facilitator, "PUT", pdf(1_000), "ar");
    const input = { presentationId, locale: "AR" };
    expect((await observer.mutate("removeSlides", input)).code).toBe("NOT_ENTITLED");
    expect((await send(observer, "GET", undefined, "ar")).status).toBe(200);
    const { presentation } = await facilitator.mutate("removeSlides", input, "presentation { slides { locale } }");
    expect(presentation.slides).toEqual([{ locale: "EN" }]);
    expect((await send(observer, "GET", undefined, "ar")).status).toBe(404);
  });

  it("must be a complete PDF file of at most 50 MB", async () => {
    const upload = async (file: Buffer): Promise<number> =>
      (await send(viewers.as.facilitator, "PUT", file, "fr")).status;
    expect(await upload(Buffer.from("<script>alert(1)</script>%%EOF"))).toBe(400);
    expect(await upload(pdf(50_000).subarray(0, 40_000))).toBe(400);
    expect(await upload(pdf(50 * 1024 * 1024 + 1))).toBe(413);
    expect((await send(viewers.as.facilitator, "GET", undefined, "fr")).status).toBe(404);
  });

  it("can be downloaded by everybody at the round table and changed by people who run the presentation", async () => {
    await send(viewers.as.facilitator, "PUT", pdf(1_000), "es");
    const runners: readonly Person[] = ["facilitator", "vice-chair", "secretariat"];
    for (const person of people) {
      const client = viewers.as[person];
      const isOutside = PEOPLE[person] === "outsider";
      const statuses = [await send(client, "GET", undefined, "es"), await send(client, "PUT", pdf(1_000), "es")];
      const uploaded = isOutside ? 404 : runners.includes(person) ? 204 : 403;
      expect([person, ...statuses.map(({ status }) => status)]).toEqual([person, isOutside ? 404 : 200, uploaded]);
    }
    expect((await send(null, "GET")).status).toBe(401);
    expect((await send(null, "PUT", pdf(1_000))).status).toBe(401);
  });

  it("are refused with the code and the reason of the domain error", async () => {
    const response = await send(viewers.as.delegate, "PUT", pdf(1_000));
    expect(await response.json()).toMatchObject({
      errors: [{ extensions: { code: "NOT_ENTITLED", reason: "PRESENTERS_ONLY" } }],
    });
  });

  it("can be uploaded by several people at once", async () => {
    const files = Array.from({ length: 8 }, (_, index) => pdf(1_000_000 + index));
    const responses = await Promise.all(files.map((file) => send(viewers.as.secretariat, "PUT", file, "ar")));
    expect(responses.map(({ status }) => status)).toEqual(files.map(() => 204));
    const stored = Buffer.from(await (await send(viewers.as.delegate, "GET", undefined, "ar")).arrayBuffer());
    expect(files.some((file) => file.equals(stored))).toBe(true);
  });
});
