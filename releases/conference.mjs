const COUNTRIES = ["AT", "BG", "CH", "CZ", "DE", "HR", "HU", "RO", "SI", "SK"];
const HEADS = COUNTRIES.map((country) => `Head of ${country}`);
const TEXTS = {
  "One scale for all gauges": "Recommends that gauges show metres above the same datum.",
  "Fees at locks": "Asks members to double what ships pay for each passage.",
  "Seat of the secretariat": "Decides to move its offices to Ljubljana next spring.",
  "Flood warnings": "Urges upstream authorities to report rising water within an hour.",
  "Fish ladders": "Invites owners of dams to let salmon and sturgeon pass.",
};

const FILE = {
  format: "rotunda-conference/1",
  series: { code: "RIVERS", title: "Annual Meeting of River Authorities" },
  conference: {
    number: 1,
    title: "First Annual Meeting of River Authorities",
    city: "Ljubljana",
    startsOn: "2026-05-11",
    endsOn: "2026-05-12",
    timeZone: "Europe/Ljubljana",
    workingLanguages: ["en"],
  },
  ruleSet: "ROTUNDA-GENERIC",
  regions: [{ code: "DANUBE", names: { en: "Danube" } }],
  delegations: COUNTRIES.map((country, index) => ({
    ref: country.toLowerCase(),
    country,
    region: "DANUBE",
    credentials: "ACCEPTED",
    delegates: [{ name: HEADS[index], function: "HEAD" }],
  })),
  staff: [
    { ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] },
    { ref: "chair", name: "Chair", roles: [{ role: "FACILITATOR", roundTable: "plenary" }] },
  ],
  roundTables: [
    {
      ref: "plenary",
      code: "PL",
      kind: "PLENARY",
      title: "Plenary",
      seats: "ALL",
      agenda: [
        {
          title: "Recommendations",
          kind: "DECISION",
          recommendations: Object.entries(TEXTS).map(([title, en]) => ({ title, texts: { en }, proposedBy: "at" })),
        },
      ],
    },
  ],
  state: "IN_SESSION",
};

/**
 * Imports a conference through the API and decides three texts, the third by a secret ballot. The plenary stays open,
 * with all delegations present and two more texts. Returns the access codes by name.
 */
export async function holdConference(url, adminCode) {
  const accessCodes = await importConference(url, adminCode);
  const chair = await signIn(url, accessCodes.Chair);
  const heads = await Promise.all(HEADS.map((name) => signIn(url, accessCodes[name])));
  const { viewer } = await chair.query(
    "{ viewer { facilitatedRoundTables { id agendaItems { id recommendations { id } } } } }",
  );
  const [{ id: roundTableId, agendaItems }] = viewer.facilitatedRoundTables;
  const [{ id: agendaItemId, recommendations }] = agendaItems;
  await chair.mutate("openRoundTable", { roundTableId });
  for (const head of heads) await head.mutate("checkIn", { roundTableId });
  await chair.mutate("takeUpAgendaItem", { agendaItemId });
  await heads[0].mutate("postComment", { recommendationId: recommendations[0].id, body: "Austria supports this." });
  await decide(chair, heads, { recommendationId: recommendations[0].id, mode: "RECORDED" }, 8);
  await decide(chair, heads, { recommendationId: recommendations[1].id, mode: "RECORDED" }, 3);
  await decide(chair, heads, { recommendationId: recommendations[2].id, mode: "SECRET" }, 7);
  return accessCodes;
}

async function importConference(url, adminCode) {
  const administrator = await signIn(url, adminCode);
  const file = JSON.stringify(FILE);
  const { access } = await administrator.mutate("importConference", { file }, "access { accessCode }");
  const secretariat = await signIn(url, access[0].accessCode);
  const { conferences } = await secretariat.query(
    "{ conferences(first: 1) { nodes { participants(first: 20) { nodes { id displayName } } } } }",
  );
  const people = conferences.nodes[0].participants.nodes.filter(({ displayName }) => displayName !== "Secretariat");
  const { codes } = await secretariat.mutate(
    "issueAccessCodes",
    { participationIds: people.map(({ id }) => id) },
    "codes { participation { displayName } accessCode }",
  );
  return Object.fromEntries(codes.map(({ participation, accessCode }) => [participation.displayName, accessCode]));
}

/** The first `votesFor` heads vote for the text, and the others against it. */
async function decide(chair, heads, terms, votesFor) {
  const { ballot } = await chair.mutate("openBallot", terms, "ballot { id options { id choice } }");
  const ballotId = ballot.id;
  for (const [index, head] of heads.entries()) {
    const choice = index < votesFor ? "FOR" : "AGAINST";
    const optionId = ballot.options?.find((option) => option.choice === choice).id;
    if (terms.mode === "SECRET") await head.mutate("castSecretVote", { ballotId, optionId });
    else await head.mutate("castVote", { ballotId, choice });
  }
  await chair.mutate("closeBallot", { ballotId });
  await chair.mutate("declareDecision", { ballotId });
}

async function signIn(url, accessCode) {
  const { accessToken } = await client(url).mutate("signIn", { accessCode }, "accessToken");
  return client(url, { authorization: `Bearer ${accessToken}` });
}

/** Returns a client whose queries and mutations throw on every error, also on a domain error. */
function client(url, headers = {}) {
  const query = async (text, variables = {}) => {
    const response = await fetch(url, {
      method: "POST",
      headers: { "content-type": "application/json", ...headers },
      body: JSON.stringify({ query: text, variables }),
    });
    const { data, errors } = await response.json();
    if (errors) throw new Error(JSON.stringify(errors));
    return data;
  };
  const mutate = async (name, input, fields = "__typename") => {
    const type = name[0].toUpperCase() + name.slice(1);
    const selection = `... on ${type}Success { ${fields} } ... on DomainError { code message }`;
    const data = await query(`mutation ($input: ${type}Input!) { ${name}(input: $input) { ${selection} } }`, { input });
    if (data[name].code) throw new Error(`${name}: ${data[name].message}`);
    return data[name];
  };
  return { query, mutate };
}
