import { createClient } from "graphql-ws";

const SIGN_IN = `mutation SignIn($input: SignInInput!) {
  result: signIn(input: $input) { ... on SignInSuccess { accessToken refreshToken } ... on DomainError { message } }
}`;
const REFRESH = `mutation Refresh($input: RefreshSessionInput!) {
  result: refreshSession(input: $input) { ... on RefreshSessionSuccess { accessToken refreshToken } }
}`;
const ROOM = `subscription Room($conferenceId: ID!) {
  liveMyRoundTable(conferenceId: $conferenceId) {
    roundTable { title openBallots { id question } }
    myVotes { ballotId choice }
  }
}`;
const VOTE = `mutation Vote($ballotId: ID!) {
  castVote(input: { ballotId: $ballotId, choice: FOR }) { ... on DomainError { message } }
}`;

async function connect(url, accessCode) {
  let tokens;
  const authorization = () => (tokens ? { authorization: `Bearer ${tokens.accessToken}` } : {});
  async function post(query, input) {
    const headers = { "content-type": "application/json", ...authorization() };
    const response = await fetch(url, {
      method: "POST",
      headers,
      body: JSON.stringify({ query, variables: { input } }),
      signal: AbortSignal.timeout(10_000),
    });
    return (await response.json()).data.result;
  }
  tokens = await post(SIGN_IN, { accessCode });
  if (tokens.message) throw new Error(tokens.message);
  const pause = () => new Promise((resolve) => setTimeout(resolve, 1_000 + Math.random() * 4_000));
  const renew = () => post(REFRESH, { refreshToken: tokens.refreshToken }).catch(() => pause().then(renew));
  return createClient({
    // Each connection waits for a new token here, because an error in `connectionParams` can end the client.
    // If the session has ended, the old token stays, and the server closes with 4401.
    url: async () => {
      tokens = { ...tokens, ...(await renew()) };
      return url.replace("http", "ws");
    },
    connectionParams: authorization,
    retryAttempts: Infinity,
    shouldRetry: () => true,
    retryWait: pause,
  });
}

export async function start(element, { url, accessCode, conferenceId }) {
  const client = await connect(url, accessCode);
  const output = create("output");
  async function vote(ballotId) {
    for await (const { data, errors } of client.iterate({ query: VOTE, variables: { ballotId } }))
      output.textContent = errors?.[0].message ?? data.castVote.message;
  }
  for await (const { data, errors } of client.iterate({ query: ROOM, variables: { conferenceId } })) {
    if (errors) throw new Error(errors[0].message);
    const { roundTable, myVotes } = data.liveMyRoundTable;
    const ballots = (roundTable?.openBallots ?? []).map(({ id, question }) => {
      const button = Object.assign(create("button", "Vote yes"), { onclick: () => vote(id) });
      return create("p", `${question} `, myVotes.find(({ ballotId }) => ballotId === id)?.choice ?? button);
    });
    element.replaceChildren(create("h1", roundTable?.title ?? "No round table"), ...ballots, output);
  }
}

function create(tag, ...children) {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}
