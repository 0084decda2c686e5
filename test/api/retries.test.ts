import { createHash } from "node:crypto";
import { expect, it } from "@jest/globals";
import { FILE } from "../releases/conference.mjs";
import { importConference, seriesCode } from "../support/conference.js";
import { useServer } from "../support/server.js";

const server = useServer();

it("a retry is recognised by what the client sent, however the first release cleaned it", async () => {
  const { id, codes } = await importConference(server, {
    ...FILE,
    series: { code: seriesCode("RETRY"), title: "Retry" },
  } as any);
  const secretariat = await server.signIn(codes.get("secretariat")!);
  const { data } = await secretariat.send(`{ conference(id: "${id}") { delegations { id } } }`);
  const delegationId: string = data.conference.delegations[0].id;
  const add = (name: string, key = "idempotencyKey"): Promise<any> =>
    secretariat.mutate("addDelegate", { name, delegationId, function: "ADVISER", [key]: "one" }, "delegate { id }");
  const first = await add(" Ada ");
  expect(await add("Ada")).toEqual(first);

  // Later releases must compute this very hash.
  const sent = `{"delegationId":"${delegationId}","function":"ADVISER","idempotencyKey":"one","name":" Ada "}`;
  const stored = "SELECT encode(sent_hash, 'hex') AS hash FROM client_mutation WHERE result_id = $1";
  expect(await server.sql(stored, [first.delegate.id])).toEqual([
    { hash: createHash("sha256").update(sent).digest("hex") },
  ]);

  await server.sql("UPDATE client_mutation SET input_hash = sha256('other') WHERE result_id = $1", [first.delegate.id]);
  expect(await add(" Ada ")).toEqual(first);
  expect(await add("Eva")).toMatchObject({ code: "IDEMPOTENCY_CONFLICT" });
});
