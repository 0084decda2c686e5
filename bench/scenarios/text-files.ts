import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { docxOf, longFile, swellingPdf } from "../../test/support/built-files.js";
import { DemoClient, openRoundTables } from "../demo-client.js";
import { withDemoDatabase } from "../demo-database.js";
import { withChild } from "../processes.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { median, medianRows, ratio } from "../statistics.js";

/**
 * The files are generated, with 3,400 characters on a page; one page shows what starting the process costs. A file past
 * a limit is sent again and again while 20 delegations vote in turn, and the median vote is compared with that of the
 * ballot before.
 */
export const textFiles: Scenario = {
  name: "text-files",
  group: "requests",
  description: "what a Word or PDF file with ten times the pages costs, and votes while files are refused",
  run,
};

async function run(settings: Settings): Promise<Outcome> {
  const rounds = settings.rounds ?? (settings.short ? 1 : 3);
  const [pages, votes] = settings.short ? [2, 2] : [20, 20];
  const refused = {
    "21 MiB": Buffer.alloc(21 * 2 ** 20),
    "PDF with 201 pages": longFile("PDF", 201),
    "DOCX that unpacks to 64 MiB": docxOf(" ".repeat(2 ** 26)),
    "PDF that unpacks to 2 GiB": swellingPdf(),
  };
  const readings: { format: string; one: number; small: number; large: number }[] = [];
  const refusals: { file: string; time: number; usual: number; during: number }[] = [];
  await withDemoDatabase((location) =>
    withChild("servers/requests/rotunda.js", location, async (server) => {
      const client = new DemoClient(server.port);
      await openRoundTables(client);
      await voteTime(client, votes); // signs the voters in
      for (let round = 1; round <= rounds; round += 1) {
        for (const format of ["DOCX", "PDF"] as const) {
          const time = (count: number): Promise<number> => uploadTime(client, longFile(format, count), 200);
          readings.push({ format, one: await time(1), small: await time(pages), large: await time(10 * pages) });
        }
        for (const [file, bytes] of Object.entries(refused))
          refusals.push({
            file,
            usual: await voteTime(client, votes),
            ...(await refuseDuringVotes(client, bytes, votes)),
          });
        logProgress(`round ${round} of ${rounds}`);
      }
    }),
  );
  const tables = {
    [`Files with ${pages} and ${10 * pages} pages`]: medianRows(
      readings,
      ({ format }) => ({ format }),
      ({ one, small, large }) => ({
        "one page, ms": one,
        "small, ms": small,
        "large, ms": large,
        ratio: ratio(large, small),
      }),
    ),
    "Files past a limit": medianRows(
      refusals,
      ({ file }) => ({ file }),
      ({ time, usual, during }) => ({ "refusal, ms": time, "a vote, ms": during, "to usual": ratio(during, usual) }),
    ),
  };
  return { plan: { rounds, pages, votes }, tables, failures: [] };
}

/** Sends the file again and again until all have voted. */
async function refuseDuringVotes(
  client: DemoClient,
  file: Buffer,
  votes: number,
): Promise<{ time: number; during: number }> {
  const times: number[] = [];
  const voting = new AbortController();
  const repeat = async (): Promise<void> => {
    while (!voting.signal.aborted) times.push(await uploadTime(client, file, 413));
  };
  const [during] = await Promise.all([voteTime(client, votes).finally(() => voting.abort()), repeat()]);
  return { time: median(times), during };
}

async function uploadTime(client: DemoClient, file: Buffer, status: number): Promise<number> {
  const headers = { authorization: `Bearer ${await client.token("demo-secretariat")}` };
  const startedAt = performance.now();
  // `fetch` would copy the file several times, and so delay the votes that this process sends.
  const sent = request(new URL("/text-files", client.url), { method: "POST", headers }).end(file);
  const [[response]] = await Promise.all([once(sent, "response") as Promise<[IncomingMessage]>, once(sent, "finish")]);
  const answer = await text(response);
  if (response.statusCode !== status)
    throw new Error(`A file got status ${response.statusCode}: ${answer.slice(0, 200)}`);
  return performance.now() - startedAt;
}

async function voteTime(client: DemoClient, votes: number): Promise<number> {
  const { chairCode, headCodes, recommendationId } = await client.votingSetup();
  const ballotId = await client.openBallot(chairCode, recommendationId);
  const times: number[] = [];
  for (const code of headCodes.slice(0, votes)) {
    const startedAt = performance.now();
    await client.mutate(code, "CastVote", { ballotId, choice: "FOR" });
    times.push(performance.now() - startedAt);
  }
  await client.cancelBallot(chairCode, ballotId);
  return median(times);
}
