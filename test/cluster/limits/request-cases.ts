import { once } from "node:events";
import { connect } from "node:net";
import { docxOf, line, paragraph, pdfOf } from "../../support/built-files.js";
import { Client } from "../../support/client.js";
import { buildConference } from "../../support/conference.js";
import { picture } from "../../support/emblems.js";
import { expectSuccess } from "../../support/presentation.js";
import { SOME_UUID } from "../../support/published-schema.js";
import { bearer, errorCodes, post, RawSocket } from "../../support/raw-requests.js";
import { postTextFile } from "../../support/text-files.js";
import { accents, ACCEPTED, type Case, mutate, refusalIn, type Scene, send, times } from "./scene.js";

const QUERY = { query: "{ __typename }" };
const words = (count: number, one: (index: number) => string): string => times(count, one).join(" ");
const withFarPast = (attempt: Case["attempt"], size: number): Case => ({
  attempt,
  farPast: (scene) => attempt(scene, size),
});
const operation = (query: (size: number) => string, farPast: number): Case =>
  withFarPast(({ secretariat }, size) => send(secretariat, query(size)), farPast);

const textFile = (fileOf: (size: number) => Buffer, farPast: number): Case =>
  withFarPast(async ({ head }, size) => refusalIn(await postTextFile(head, fileOf(size))), farPast);
const PAGE = line("Approves the plan.", 72, 200);

const readCountries = ({ administrator }: Scene, text: string): Promise<string> =>
  send(administrator, "query ($text: String!) { readCountryList(text: $text) { isClear } }", { text });

export const REQUEST_CASES: Readonly<Record<string, Case>> = {
  "headers of a request, with the address": {
    // Node counts the address and the names and values of the headers, and refuses the last byte of its limit.
    attempt: ({ server }, size) => exchange(server.url, `GET /healthz HTTP/1.0\r\na: ${"x".repeat(size - 10)}\r\n\r\n`),
  },
  "body of a request before signing in": body(({ server }) => new Client(server.url)),
  "body of a request": body(({ head }) => head),
  slides: {
    attempt: (scene, size) => putSlides(scene, size, size),
    farPast: (scene) => putSlides(scene, 10_000_000_000, 100),
  },
  "size of a Word or PDF file": textFile((size) => Buffer.concat([pdfOf([PAGE])], size), 50_000_000),
  "pages of a file": textFile((size) => pdfOf(times(size, () => PAGE)), 5_000),
  "paragraphs of a file": textFile((size) => docxOf(paragraph("Approves the plan.").repeat(size)), 200_000),
  "characters of a file": textFile((size) => docxOf(paragraph(".".padStart(size, "plan "))), 20_000_000),
  "file of an emblem": {
    attempt: async (scene, size) => putEmblem(scene, Buffer.concat([await picture(9, 9).png().toBuffer()], size)),
    farPast: (scene) => request(scene, `PUT /emblems/${scene.conference.id}`, scene.secretariat, 10_000_000_000, ""),
  },
  "width or height of an emblem in pixels": {
    attempt: async (scene, size) => putEmblem(scene, await picture(size, size).jpeg().toBuffer()),
  },
  "body of the last step of single sign-on": withFarPast(async ({ server }, size) => {
    const request = { method: "POST", headers: { "content-type": "application/json" } };
    const text = JSON.stringify({ secret: "a", query: "a" }).padEnd(size);
    const response = await fetch(new URL("/single-sign-on/finish", server.url), { ...request, body: text });
    const answer = { status: response.status, text: await response.text() };
    return answer.text.includes("at most") ? refusalIn(answer) : ACCEPTED;
  }, 10_000_000),
  "wrong access codes of an address in a minute; correct codes always work": {
    attempt: async ({ server }, size) => {
      const stranger = new Client(server.url, undefined, `10.0.0.${size}`);
      const guess = (): Promise<string> => mutate(stranger, "signIn", { accessCode: "wrong" });
      await Promise.all(times(size - 1, guess));
      return guess();
    },
  },

  "size of a message": withFarPast(
    (scene, size) => onSocket(scene, (socket) => socket.send(JSON.stringify({ type: "pong" }).padEnd(size))),
    10_000_000,
  ),
  "messages at once, with pings": {
    // The allowance grows with time. A slow server accepts more, so the number itself is compared with the code.
    attempt: (scene, size) => onSocket(scene, (socket) => times(size, () => socket.send({ type: "pong" }))),
  },
  "operations on a socket": {
    attempt: async ({ server, head, roundTable }, size) => {
      const query = `subscription { roundTableEvents(roundTableId: "${roundTable.id}") { seq } }`;
      const socket = await RawSocket.open(server, { token: head.token });
      times(size - 1, (index) => socket.subscribe(String(index), { query }));
      const [code = ACCEPTED] = errorCodes(await socket.execute("last", QUERY));
      await socket.close();
      return code;
    },
  },
  "sockets of a person; the oldest is closed": {
    attempt: async ({ server, administrator: { token } }, size) => {
      const sockets: RawSocket[] = [];
      while (sockets.length < size) sockets.push(await RawSocket.open(server, { token }));
      const refusal = await closeCodeOf(sockets[0]!);
      for (const socket of sockets) await socket.close();
      return refusal;
    },
  },
  "subscriptions on a shared stream of server-sent events": {
    attempt: async ({ server, head }, size) => {
      // All of them are refused, so the stream ends.
      const payload = { query: 'subscription { ballotTally(ballotId: "unknown") { seq } }' };
      const subscriptions = Array.from({ length: size }, (_, index) => ({ id: String(index), payload }));
      const headers = { accept: "text/event-stream", ...bearer(head.token) };
      const { text } = await post(server, JSON.stringify({ subscriptions }), headers);
      return [...text.matchAll(/"code":"(\w+)"/g)][size - 1]![1]!.replace("NOT_FOUND", ACCEPTED);
    },
  },
  "streams of server-sent events of a person; the oldest ends": {
    attempt: async ({ head, roundTable }, size) => {
      const { data } = await head.send("query($id: ID!) { roundTable(id: $id) { liveCursor } }", { id: roundTable.id });
      const query = `subscription { roundTableEvents(roundTableId: "${roundTable.id}", after: "${data.roundTable.liveCursor}") { seq } }`;
      const comment = () =>
        head.execute("PostComment", { recommendationId: roundTable.recommendationId, body: "Next." });
      await comment();
      const streams = [head.stream(query)];
      await streams[0]!.until(1);
      times(size - 1, () => streams.push(head.stream(query)));
      await Promise.all(streams.map((stream) => stream.until(1)));
      await comment();
      await streams[0]!.until(2);
      for (const stream of streams) stream.stop();
      return streams[0]!.messages[1].errors?.[0].extensions.code ?? ACCEPTED;
    },
  },

  tokens: operation((size) => `{ ${words(size - 2, () => "__typename")} }`, 90_000),
  depth: operation((size) => {
    const fields = ["viewer", "participations", ...words(size, () => "conference myParticipation").split(" ")];
    return `{ ${fields.slice(0, size - 1).join(" { ")} { id ${"}".repeat(size)}`;
  }, 330),
  aliases: operation((size) => `{ ${words(size, (index) => `a${index}: __typename`)} }`, 330),
  directives: operation((size) => `{ ${words(size, () => "__typename @skip(if: false)")} }`, 120),
  "fields that sign in or refresh a session": operation(
    (size) => `mutation { ${words(size, (index) => `a${index}: signIn(input: { accessCode: "a" }) { __typename }`)} }`,
    10,
  ),
  "`first` and `last` of a connection": operation(
    (size) => `{ conferences(last: ${size}) { totalCount } }`,
    2 ** 31 - 1,
  ),
  "`ids` of `nodes`": withFarPast(
    ({ secretariat }, size) =>
      send(secretariat, "query ($ids: [ID!]!) { nodes(ids: $ids) { id } }", { ids: Array(size).fill("a") }),
    250_000,
  ),
  "words of a search": { attempt: (scene, size) => search(scene, times(size, (index) => `w${index}`).join(" ")) },
  "characters of a search": withFarPast((scene, size) => search(scene, "x".repeat(size)), 900_000),
  "characters of `readCountryList`": withFarPast((scene, size) => readCountries(scene, "x".repeat(size)), 900_000),
  "`regionNames` of `readCountryList`": withFarPast(
    ({ administrator }, size) =>
      send(
        administrator,
        'query ($names: [String!]) { readCountryList(text: "Peru", regionNames: $names) { isClear } }',
        {
          names: times(size, (index) => `Region ${index}`),
        },
      ),
    19_000,
  ),
  "names of `readCountryList`": withFarPast((scene, size) => readCountries(scene, "x,".repeat(size - 1) + "x"), 19_000),
  "errors in the response to an invalid operation": withFarPast(async ({ secretariat }, size) => {
    const input = { ballotId: SOME_UUID, ...Object.fromEntries(times(size, (index) => [`k${index}`, 1])) };
    const query = "mutation ($input: CloseBallotInput!) { closeBallot(input: $input) { __typename } }";
    const { errors } = await secretariat.send(query, { input });
    const listed = errors!.filter(({ message }) => message.includes("is not defined"));
    return listed.length < size ? "the others are left out" : ACCEPTED;
  }, 80_000),

  "lines of a submitted text, without blank ones": {
    attempt: ({ head, roundTable: { agendaItemId } }, size) =>
      mutate(head, "proposeRecommendation", { agendaItemId, title: "A", text: "x\n".repeat(size) }),
  },
  "all paragraphs of a submitted text together": {
    attempt: ({ head, roundTable: { agendaItemId } }, size) =>
      mutate(head, "proposeRecommendation", { agendaItemId, title: "A", paragraphs: paragraphsOf([1, size - 3]) }),
  },
  "a text with what the open amendments of one delegation add": {
    attempt: async (scene, size) => {
      const { id: recommendationId } = await propose(scene, [1]);
      const lengths = [...times(Math.floor((size - 2) / 100_000), () => 100_000), ((size - 2) % 100_000) + 1];
      const amendment = { recommendationId, expectedVersion: 1, kind: "ADD" };
      let refusal = ACCEPTED;
      for (const [index, length] of lengths.entries())
        refusal = await mutate(scene.head, "proposeAmendment", { ...amendment, text: `${index}`.repeat(length) });
      return refusal;
    },
  },
  "a whole translation, or a merged text": {
    attempt: async (scene, size) => {
      const { id: recommendationId, currentVersion } = await propose(scene, Array(20).fill(1));
      const ids: { paragraphId: string }[] = currentVersion.paragraphs;
      const paragraphs = ids.map(({ paragraphId }, index) => ({
        paragraphId,
        text: "x".repeat(Math.floor((size - 2 * 19 + index) / 20)), // a blank line separates two paragraphs
      }));
      const input = { recommendationId, expectedVersion: 1, locale: "FR", title: "A", isConformed: false, paragraphs };
      return mutate(scene.secretariat, "fileTranslation", input);
    },
  },
  "accents and other combining marks in a row, in any text": {
    attempt: ({ head, roundTable: { recommendationId } }, size) =>
      mutate(head, "postComment", { recommendationId, body: accents(size) }),
  },
};

/** Loads all delegations of a large conference once for each of them. */
export async function loadTooManyRows({ server }: Scene): Promise<string> {
  const conference = await buildConference(server, { africanDelegations: 110 });
  const inner = "delegates { participation { conference { delegations { id } } } }";
  return send(await conference.as("secretariat"), `{ conferences { nodes { delegations { ${inner} } } } }`);
}

const search = ({ secretariat, conference: { id } }: Scene, text: string): Promise<string> =>
  send(
    secretariat,
    "query ($id: ID!, $text: String!) { search(conferenceId: $id, text: $text) { counts { count } } }",
    { id, text },
  );

const paragraphsOf = (lengths: readonly number[]): object[] =>
  lengths.map((length) => ({ kind: "OPERATIVE", text: "x".repeat(length) }));

async function propose({ head, roundTable: { agendaItemId } }: Scene, lengths: readonly number[]): Promise<any> {
  const input = { agendaItemId, title: "A", paragraphs: paragraphsOf(lengths) };
  const fields = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
  return (await expectSuccess(head.mutate("proposeRecommendation", input, fields))).recommendation;
}

function body(sender: (scene: Scene) => Client): Case {
  const post = (scene: Scene, declared: number, sent: number): Promise<string> =>
    request(scene, "POST /graphql", sender(scene), declared, JSON.stringify(QUERY).padEnd(sent));
  return { attempt: (scene, size) => post(scene, size, size) };
}

function putSlides(scene: Scene, declared: number, sent: number): Promise<string> {
  const pdf = `${"%PDF-1.7\n".padEnd(sent - 6, "x")}%%EOF\n`;
  return request(scene, `PUT /slides/${scene.presentationId}/en`, scene.secretariat, declared, pdf);
}

async function putEmblem({ server, conference, secretariat }: Scene, file: Buffer): Promise<string> {
  const put = { method: "PUT", headers: { authorization: `Bearer ${secretariat.token}` }, body: new Uint8Array(file) };
  const response = await fetch(new URL(`/emblems/${conference.id}`, server.url), put);
  return response.ok ? ACCEPTED : refusalIn({ status: response.status, text: await response.text() });
}

function request({ server }: Scene, line: string, { token }: Client, declared: number, text: string): Promise<string> {
  const headers = `host: a\r\n${token ? `authorization: Bearer ${token}\r\n` : ""}content-type: application/json\r\ncontent-length: ${declared}`;
  return exchange(server.url, `${line} HTTP/1.1\r\n${headers}\r\n\r\n${text}`);
}

/** Sends exactly these bytes, and returns the refusal as soon as it is complete. */
async function exchange(url: string, text: string): Promise<string> {
  const socket = connect(Number(new URL(url).port), "127.0.0.1").setEncoding("utf8");
  socket.on("error", () => undefined).write(text);
  let response = "";
  try {
    while (!/^HTTP\/1.1 (2|431|[^]*\}\]\})/.test(response)) response += (await once(socket, "data"))[0];
  } finally {
    socket.destroy();
  }
  return refusalIn({ status: Number(response.slice(9, 12)), text: /\{"errors".*\}/.exec(response)?.[0] ?? "" });
}

async function onSocket({ server, head }: Scene, act: (socket: RawSocket) => unknown): Promise<string> {
  const socket = await RawSocket.open(server, { token: head.token });
  act(socket);
  const refusal = await closeCodeOf(socket);
  await socket.close();
  return refusal;
}

function closeCodeOf(socket: RawSocket): Promise<string> {
  return socket.execute("check", QUERY).then(
    () => ACCEPTED,
    async () => `close code ${(await socket.closed).code}`,
  );
}
