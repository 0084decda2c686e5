import { beforeAll, describe, expect, it } from "@jest/globals";
import { assertObjectType, getNamedType, type GraphQLField, isObjectType } from "graphql";
import type { Client } from "../support/client.js";
import { delegationsOf } from "../support/delegations.js";
import { openBallot, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { publishedSchema } from "../support/published-schema.js";
import { castSecretVotes, openSecretBallot } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";
import { admitted, type Person, signInViewers, type Viewers } from "../support/viewers.js";

type Field = GraphQLField<unknown, unknown>;

/** Returns the deprecated fields of a type, each with the path that its deprecation recommends. */
function formerFields(typeName: string): { field: Field; path: string[] }[] {
  const fields = Object.values(assertObjectType(publishedSchema.getType(typeName)).getFields());
  return fields.flatMap((field) => {
    const path = /^Use `(?:[A-Z]\w+\.)?([\w.]+)`\.$/.exec(field.deprecationReason ?? "")?.[1];
    return path ? [{ field, path: path.split(".") }] : [];
  });
}

const isFormerType = (field: Field): boolean => /^Deprecated/.test(getNamedType(field.type).description ?? "");

/** Selects all former fields of a type, or the fields that replace them. */
function selection(typeName: string, names: "former" | "current"): string {
  const selected = formerFields(typeName).map(({ field, path }) => {
    const type = getNamedType(field.type);
    const below = isFormerType(field) ? selection(type.name, names) : type.name === "Vote" ? "choice" : "id";
    const steps = [...(names === "former" ? [field.name] : path), ...(isObjectType(type) ? [below] : [])];
    return steps.reduceRight((inner, outer) => `${outer} { ${inner} }`);
  });
  return selected.join(" ");
}

/** Returns a response to the current names in the form of the former ones. */
function asFormer(typeName: string, value: any): any {
  if (Array.isArray(value)) return value.map((one) => asFormer(typeName, one));
  if (value === null) return null;
  const entries = formerFields(typeName).map(({ field, path }) => {
    const found = path.reduce((parent, name) => parent?.[name] ?? null, value);
    return [field.name, isFormerType(field) ? asFormer(getNamedType(field.type).name, found) : found];
  });
  return Object.fromEntries(entries);
}

describe("a former field", () => {
  const server = useServer();
  const VIEWERS: Person[] = [...admitted, "delegate of another region"];
  let viewers: Viewers;
  let roundTable: OpenRoundTable;
  let start: string;
  let eventCount: number;
  const ballotIds: Record<string, string> = {};

  beforeAll(async () => {
    viewers = await signInViewers(server, { africanDelegations: 4 });
    const id = viewers.conference.roundTableIds.get("africa")!;
    const cursor = async (): Promise<string> =>
      (await viewers.as.facilitator.send(`{ roundTable(id: "${id}") { liveCursor } }`)).data.roundTable.liveCursor;
    start = await cursor();
    roundTable = await openRoundTable(viewers.conference);
    const { chair, heads } = roundTable;
    const delegationId = (await delegationsOf(chair, viewers.conference)).get("ke")!.id;
    await chair.mutate("callAttendance", {
      roundTableId: id,
      entries: [{ delegationId, isPresent: true, note: "Late" }],
    });
    const vote = async (ballotId: string): Promise<void> => {
      for (const [place, head] of [...heads.values()].entries())
        await head.execute("CastVote", { ballotId, choice: ["FOR", "FOR", "AGAINST", "FOR"][place] });
    };
    ballotIds["closed"] = await openBallot(roundTable);
    await vote(ballotIds["closed"]);
    await decide(ballotIds["closed"]);
    ballotIds["secret"] = (await openSecretBallot(roundTable)).ballotId;
    await castSecretVotes(roundTable, ballotIds["secret"], ["FOR", "FOR", "FOR", "FOR"]);
    await decide(ballotIds["secret"]);
    ballotIds["hidden"] = (
      await openSecretBallot(roundTable, { mode: "RECORDED", tallyVisibility: "HIDDEN" })
    ).ballotId;
    await vote(ballotIds["hidden"]);
    const seqOf = (text: string): number => Number(Buffer.from(text, "base64url").toString().split(".")[1]);
    eventCount = seqOf(await cursor()) - seqOf(start);

    async function decide(ballotId: string): Promise<void> {
      for (const name of ["closeBallot", "declareDecision"]) await chair.mutate(name, { ballotId });
    }
  });

  /** Reads the former fields of the objects at a path, and expects the same values and errors as for the current ones. */
  async function readBoth(client: Client, path: string[], typeName: string): Promise<any> {
    const read = async (names: "former" | "current") => {
      const query = path.reduceRight((inner, outer) => `${outer} { ${inner} }`, selection(typeName, names));
      const { status, data, errors = [] } = await client.send(`{ ${query} }`);
      expect([query, status]).toEqual([query, 200]);
      const value = path.reduce((parent, step) => parent?.[step.replace(/\(.*/, "")] ?? null, data);
      return { value, codes: errors.map(({ extensions }) => extensions.code) };
    };
    const [former, current] = await Promise.all([read("former"), read("current")]);
    expect(former).toEqual({ ...current, value: asFormer(typeName, current.value) });
    return former.value;
  }

  const ballot = (name: string): string => `ballot(id: "${ballotIds[name]}")`;

  it.each(VIEWERS)("shows the %s the same as its replacement in queries", async (person) => {
    const [table, conference] = [`roundTable(id: "${roundTable.id}")`, `conference(id: "${viewers.conference.id}")`];
    const places: [string, ...string[]][] = [
      ["Viewer", "viewer"],
      ["RoundTable", table],
      ["QuorumState", table, "quorum"],
      ["AgendaItem", table, "agendaItems"],
      ["Conference", conference],
      ["RuleSet", conference, "ruleSet"],
      ["Recount", `recount(conferenceId: "${viewers.conference.id}")`],
      ...Object.keys(ballotIds).flatMap((name): [string, ...string[]][] => [
        ["Ballot", ballot(name)],
        ["Disclosure", ballot(name), "disclosure"],
        ["Decision", ballot(name), "decision"],
        ["DecisionProof", ballot(name), "decision", "proof"],
      ]),
    ];
    for (const [typeName, ...path] of places) await readBoth(viewers.as[person], path, typeName);
  });

  it("has the values of a decision, but not the withheld counts of a secret ballot", async () => {
    const decision = (name: string) => readBoth(viewers.as.secretariat, [ballot(name), "decision"], "Decision");
    expect(await decision("closed")).toMatchObject({ votesFor: 3, votesAgainst: 1, abstentions: 0, eligible: 4 });
    expect(await decision("secret")).toMatchObject({
      votesFor: null,
      votesAgainst: null,
      abstentions: null,
      papers: 4,
    });
  });

  it("shows who has voted in a hidden ballot to the chair, but not to an observer", async () => {
    const hasVoted = async (person: Person): Promise<unknown[]> =>
      (await readBoth(viewers.as[person], [ballot("hidden")], "Ballot")).roll.map((entry: any) => entry.hasVoted);
    expect(await hasVoted("facilitator")).toEqual([true, true, true, true]);
    expect(await hasVoted("observer")).toEqual([null, null, null, null]);
  });

  it.each(admitted)("shows the %s the same as its replacement in events", async (person) => {
    const types = ["VoteCastEvent", "DelegateCheckedInEvent", "AttendanceCalledEvent"];
    const replay = async (names: "former" | "current"): Promise<any[]> => {
      const on = (type: string): string => (names === "former" ? type.replace("AttendanceCalled", "RollCalled") : type);
      const fragments = types.map((type) => `... on ${on(type)} { ${selection(type, names)} }`).join(" ");
      const watch = viewers.as[person].subscribe(
        `subscription { roundTableEvents(roundTableId: "${roundTable.id}", after: "${start}") { __typename ${fragments} } }`,
      );
      await watch.until(eventCount);
      watch.stop();
      expect(watch.messages.filter(({ errors }) => errors)).toEqual([]);
      return watch.messages.map(({ data }) => data.roundTableEvents).filter((one) => types.includes(one.__typename));
    };
    const [former, current] = await Promise.all([replay("former"), replay("current")]);
    expect(new Set(former.map(({ __typename }) => __typename))).toEqual(new Set(types));
    expect(former).toEqual(
      current.map((event) => ({ __typename: event.__typename, ...asFormer(event.__typename, event) })),
    );
  });

  it("leads to objects with their former __typename", async () => {
    const { data } = await viewers.as.facilitator.send(`{
      ${ballot("closed")} { roll { __typename } }
      roundTable(id: "${roundTable.id}") { rollCalls { __typename answers { ... on RollCallAnswer { __typename note } } } }
    }`);
    expect(data.ballot.roll[0]).toEqual({ __typename: "RollEntry" });
    expect(data.roundTable.rollCalls).toEqual([
      { __typename: "RollCall", answers: [{ __typename: "RollCallAnswer", note: "Late" }] },
    ]);
  });
});
