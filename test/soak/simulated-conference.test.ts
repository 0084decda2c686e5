// Covers: clients/rehearsal/
import { beforeAll, describe, expect, it } from "@jest/globals";
import { type Outcome, play, type Progress, type RehearsalOptions } from "../../clients/rehearsal/play.js";
import { useServer } from "../support/server.js";
import { exampleOperations } from "../support/operations.js";

const textOf = (name: string): string => exampleOperations.find((one) => one.name === name)!.text;

/** Ten delegations are two per region, but only one in the smallest. Regions with two delegations leave one of them free. */
const FREE = 4;

interface SimulationRun {
  readonly outcome: Outcome;
  readonly reports: readonly Progress[];
}

describe("a simulated conference of ten delegations", () => {
  const server = useServer({ DEMO: "on" });
  let first: SimulationRun;
  let second: SimulationRun;
  const rehearse = async (change: Partial<RehearsalOptions> = {}): Promise<SimulationRun> => {
    const reports: Progress[] = [];
    const outcome = await play({
      url: server.url,
      delegations: 10,
      speed: 500,
      seed: 10,
      rounds: 1,
      only: "all",
      administratorCode: "demo-admin",
      onProgress: (progress) => reports.push(progress),
      ...change,
    });
    return { outcome, reports };
  };
  beforeAll(async () => {
    // Two conferences run at the same time at different speeds, to check that they do not influence each other.
    [first, second] = await Promise.all([rehearse(), rehearse({ speed: 350 })]);
  }, 240_000);

  it("runs to its end without an error", () => {
    for (const { outcome } of [first, second]) {
      expect([outcome.state, outcome.summary.errors]).toEqual(["FINISHED", {}]);
      // Every text in the plenary has all four languages.
      expect(outcome.summary.refusals).not.toHaveProperty("LANGUAGE_GATE_CLOSED");
      expect(outcome.summary.votes).toBeGreaterThan(10);
      expect(outcome.summary.events).toBeGreaterThan(100);
    }
    expect(server.logged.filter((line) => /"level":(50|60)/.test(line))).toEqual([]);
  });

  it("does the same with the same seed at any speed", () => {
    expect(second.outcome.script).toBe(first.outcome.script);
    expect(second.outcome.conferenceId).not.toBe(first.outcome.conferenceId);
    const messagesByRoundTable = ({ reports }: SimulationRun): Record<string, string[]> => {
      const places: Record<string, string[]> = {};
      for (const { roundTable, message } of reports.filter(({ isNews }) => isNews))
        (places[roundTable] ??= []).push(message.replace(/REHEARSAL\/\S+|rehearsal \d+/g, "…"));
      return places;
    };
    expect(messagesByRoundTable(second)).toEqual(messagesByRoundTable(first));
    expect(Object.keys(messagesByRoundTable(first)).sort()).toEqual(["", "AFR", "AME", "ASP", "EUR", "MENA", "PLEN"]);
    expect(second.outcome.summary).toMatchObject({
      votes: first.outcome.summary.votes,
      ballots: first.outcome.summary.ballots,
    });
  });

  it("goes through the texts paragraph by paragraph, and agrees changes that were said aloud", async () => {
    const secretariat = await server.signIn(
      first.reports.at(-1)!.access.find(({ role }) => role === "Secretariat")!.accessCode,
    );
    const { data, errors } = await secretariat.send(
      `query ($id: ID!) { conference(id: $id) { recommendations(first: 20) { nodes { agreedParagraphIds
        amendments { isEnteredByStaff state } ballots { isAgreement } } } } }`,
      { id: first.outcome.conferenceId },
    );
    expect(errors).toBeUndefined();
    const texts: any[] = data.conference.recommendations.nodes;
    const amendments = texts.flatMap((text) => text.amendments);
    expect(amendments).toContainEqual(expect.objectContaining({ isEnteredByStaff: true, state: "ADOPTED" }));
    expect(texts.flatMap(({ ballots }) => ballots)).toContainEqual({ isAgreement: true });
    expect(texts.filter(({ agreedParagraphIds }) => agreedParagraphIds.length >= 3)).toHaveLength(5);
  });

  it("reports increasing progress and working access codes", async () => {
    const shares = first.reports.map(({ share }) => share);
    expect(shares).toEqual([...shares].sort((a, b) => a - b));
    expect(shares.at(-1)).toBeGreaterThan(0.7);
    const { access, roundTables } = first.reports.at(-1)!;
    expect(Object.keys(roundTables)).toEqual(["AFR", "AME", "ASP", "EUR", "MENA", "PLEN"]);
    expect(access.filter(({ role }) => role.includes("it is yours"))).toHaveLength(FREE);
    for (const { accessCode } of access) await server.signIn(accessCode);
  });

  it("produces decisions that a recount confirms, and published conclusions", async () => {
    for (const { outcome, reports } of [first, second]) {
      const { access } = reports.at(-1)!;
      const secretariat = await server.signIn(access.find(({ role }) => role === "Secretariat")!.accessCode);
      const { conferenceId } = outcome;
      const { data } = await secretariat.send(textOf("RecountConference"), { conferenceId });
      expect(data.recount).toMatchObject({ isConsistent: true });
      expect(data.recount.decisionCount).toBeGreaterThan(6);
      expect(data.recount.ballots.filter((one: any) => !one.isConsistent)).toEqual([]);
      const seen = await secretariat.send(textOf("ConclusionsDocument"), { conferenceId });
      expect(seen.data.conference.conclusionsDocument.publishedAt).not.toBeNull();
      expect(seen.data.conference.conclusionsDocument.items.length).toBeGreaterThan(0);
    }
  });

  it("plays the whole year: from a consultation and bilateral meetings to progress reports, of which some are missing", async () => {
    const { conferenceId } = first.outcome;
    const { access } = first.reports.at(-1)!;
    const secretariat = await server.signIn(access.find(({ role }) => role === "Secretariat")!.accessCode);
    const { data } = await secretariat.send(textOf("FromAnswerToReport"), { conferenceId });
    const themes: any[] = data.conference.consultations[0].themes;
    expect(themes.flatMap(({ agendaItems }) => agendaItems)).not.toEqual([]);
    const meetings = await server.sql<{ state: string; sitting_id: string | null }>(
      `SELECT DISTINCT r.id, r.state, a.sitting_id FROM bilateral_request r LEFT JOIN bilateral_attendee a ON a.request_id = r.id
       WHERE conference_id = $1`,
      [conferenceId],
    );
    expect(new Set(meetings.map(({ state }) => state))).toEqual(new Set(["ACCEPTED", "DECLINED", "PENDING"]));
    expect(meetings.every(({ state, sitting_id }) => (state === "ACCEPTED") === (sitting_id !== null))).toBe(true);
    // Countries act through their delegation at the newer one of the two conferences.
    const actions = await server.sql<{ status: string }>("SELECT status FROM action ORDER BY status");
    expect(actions.map(({ status }) => status)).toEqual(["DONE", "DROPPED", "IN_PROGRESS", "PLANNED", "PLANNED"]);
  });

  it("plays a breakout and a straw poll in each region, and shows the priorities in the plenary", async () => {
    const count = async (from: string): Promise<number> => {
      const sql = `SELECT count(DISTINCT t.id)::int AS count FROM round_table t JOIN ${from} WHERE t.conference_id = $1`;
      return (await server.sql(sql, [first.outcome.conferenceId]))[0]!.count;
    };
    for (const from of [
      "idea i ON i.round_table_id = t.id AND i.topic_id IS NOT NULL",
      "priority_report r ON r.round_table_id = t.id AND r.answer_count > 0 JOIN reported_topic ON report_id = r.id AND row_id IS NOT NULL",
      "recommendation r ON r.round_table_id = t.id AND r.topic_id IS NOT NULL",
      "straw_poll p ON p.round_table_id = t.id JOIN straw_poll_answer ON straw_poll_id = p.id",
    ])
      expect([from, await count(from)]).toEqual([from, 5]);
    expect(await count("agenda_item a ON a.round_table_id = t.id AND a.shows_priority_table")).toBe(1);
  });

  it("does not use the delegations that are reserved for people", async () => {
    const silent = await server.sql<{ count: string }>(
      `SELECT count(*) FROM delegation d WHERE d.conference_id = $1
       AND NOT EXISTS (SELECT FROM presence_record r JOIN seat s ON s.id = r.seat_id WHERE s.delegation_id = d.id)`,
      [second.outcome.conferenceId],
    );
    expect(Number(silent[0]!.count)).toBe(FREE);
  });

  it("stops when its signal aborts", async () => {
    const stopping = new AbortController();
    const { outcome } = await rehearse({
      signal: stopping.signal,
      onProgress: ({ message }) => message.startsWith("takes up") && stopping.abort(),
    });
    expect([outcome.state, outcome.summary.errors]).toEqual(["STOPPED", {}]);
  });

  it("reports why it could not start", async () => {
    const { outcome } = await rehearse({ administratorCode: "demo-delegate-zm" });
    expect([outcome.state, Object.keys(outcome.summary.errors)]).toEqual([
      "FAILED",
      ["The import cannot be previewed: Only an administrator of the server may import conferences."],
    ]);
  });
});
