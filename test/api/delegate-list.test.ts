import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { exampleOperations } from "../support/operations.js";
import { useServer } from "../support/server.js";
import { workbookOf } from "../support/workbooks.js";

const READ = exampleOperations.find(({ name }) => name === "ReadDelegateList")!.text;

describe("a file with a list of delegates", () => {
  const server = useServer();
  let conference: TestConference;
  let secretariat: Client;
  beforeAll(async () => {
    conference = await buildConference(server, { organisation: "European Union" });
    secretariat = await conference.as("secretariat");
  });

  const read = async (file: string | null, answers: object = {}, client = secretariat): Promise<any> => {
    const { data, errors } = await client.send(READ, { input: { conferenceId: conference.id, file, ...answers } });
    expect(errors).toBeUndefined();
    return data.readDelegateList;
  };
  const enrol = (rows: readonly object[]): Promise<any> =>
    secretariat.mutate(
      "enrolDelegates",
      { conferenceId: conference.id, rows, dryRun: false },
      "rows { number action delegate { id participation { id } } }",
    );

  it("gives the vote to nobody whom the user has not confirmed: an adviser cannot vote", async () => {
    const file = "Country;Name;Position\nZambia;Ada Banda;Adviser\nZambia;José Phiri;Delegate\n";
    const { list: first } = await read(file);
    expect(first).toMatchObject({ people: [], columns: [{}, {}, { heading: "Position", content: null }] });
    const { list } = await read(file, { columns: [{ column: 3, content: "FUNCTION" }] });
    expect(list.people).toEqual([
      { line: 2, name: "Ada Banda", country: "ZM", function: "ADVISER" },
      { line: 3, name: "José Phiri", country: "ZM", function: "DELEGATE" },
    ]);
    const { rows } = await enrol(list.people);
    const participationIds = rows.map((row: any) => row.delegate.participation.id);
    const { codes } = await secretariat.mutate("issueAccessCodes", { participationIds }, "codes { accessCode }");
    const roundTable = await openRoundTable(conference);
    const [adviser, delegate] = await Promise.all(codes.map((one: any) => server.signIn(one.accessCode as string)));
    for (const person of [adviser, delegate]) await person.execute("CheckIn", { roundTableId: roundTable.id });
    const ballotId = await openBallot(roundTable);
    expect(await adviser.execute("CastVote", { ballotId, choice: "FOR" })).not.toMatchObject({
      __typename: "CastVoteSuccess",
    });
    expect(await delegate.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
  });

  it("can contain delegates of observer organisations, and keeps the line numbers", async () => {
    const { list } = await read("sep=;\nDelegates\n\nOrganisation;Nom;Fonction\nEUROPEAN UNION;Eva Novák;Conseillère");
    expect(list.people).toEqual([{ line: 4, name: "Eva Novák", country: "European Union", function: "ADVISER" }]);
    expect(await enrol(list.people)).toMatchObject({ rows: [{ number: 4, action: "ADD" }] });
  });

  it("returns questions with the delegations that a text can mean", async () => {
    const { list } = await read("Country,Name,Function\nAtlantis,Ada,Delegate\nKenya,Ben,Conseiller technique\n,Eve,");
    expect(list).toMatchObject({
      unknownCountries: [{ text: "Atlantis", lines: [2], candidates: [] }],
      unknownFunctions: [
        { text: "Conseiller technique", lines: [3] },
        { text: "", lines: [4] },
      ],
      linesWithoutCountry: [4],
    });
  });

  it("is read only for the secretariat", async () => {
    for (const ref of ["facilitator-africa", "head-zm"])
      expect(await read("", {}, await conference.as(ref))).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await read("", {}, await server.administrator())).toMatchObject({ code: "NOT_FOUND" });
  });

  it("may be larger than the requests of strangers, but may have only 5,000 people", async () => {
    const lines = (count: number): string => "ZM,Ada Banda,Adviser\n".repeat(count);
    expect((await read(`Country,Name,Function\n${lines(5_000)}`)).list.people).toHaveLength(5_000);
    expect(await read(`Country,Name,Function\n${lines(5_001)}`)).toMatchObject({
      code: "INVALID_INPUT",
      message: "The list has 5001 people. Divide it into lists of up to 5000.",
    });
    expect(await server.client().send(READ, { input: { file: lines(5_000) } })).toMatchObject({ status: 413 });
  });

  it("says by a kind, a sheet and numbers why there is no list", async () => {
    const problemOf = async (input: object) => {
      const { data } = await secretariat.send(
        `query($input: ReadDelegateListInput!) {
          readDelegateList(input: $input) { ... on InvalidInput { reason listProblem { kind numbers sheet } } } }`,
        { input: { conferenceId: conference.id, ...input } },
      );
      return data.readDelegateList;
    };
    expect(await problemOf({ file: "Country,Name\nZM,Ada\nKE,Ben\nGH,Cy\nName,Function,Country\nDi,Head,NG" })).toEqual(
      {
        reason: "VALUE_INVALID",
        listProblem: { kind: "DIFFERENT_HEADINGS", numbers: [1, 5], sheet: null },
      },
    );
    expect(await problemOf({})).toEqual({ reason: "VALUE_MISSING", listProblem: null });
  });

  it("enrols nobody whose name has a line break", async () => {
    const { list } = await read('Country,Name,Function\nKE,"Juma\nGrace",Adviser');
    const rows = list.people.map((person) => ({ ...person, isNameConfirmed: true }));
    const input = { conferenceId: conference.id, rows, dryRun: true };
    const result = await secretariat.mutate("enrolDelegates", input, "rows { problem }");
    expect(result.rows).toEqual([{ problem: "NAME_SEVERAL_LINES" }]);
  });

  it("is refused with the line of a quote that nothing closes", async () => {
    expect(await read('Country,Name\nZM,"Ada\nKE,Ben')).toMatchObject({
      code: "INVALID_INPUT",
      message: expect.stringMatching(/^In line 2, /),
    });
  });

  it("can be a workbook, unless it is cut off", async () => {
    const workbook = await workbookOf({
      Kenya: [
        ["Name", "Function"],
        ["Ben", "Member"],
      ],
    });
    const functions = [{ text: "Member", function: "ADVISER" }];
    const { list } = await read(null, { workbook: workbook.toString("base64"), functions });
    expect(list.people).toEqual([{ line: 2, name: "Ben", country: "KE", function: "ADVISER" }]);
    expect(await read(null, { workbook: workbook.subarray(0, 900).toString("base64") })).toMatchObject({
      code: "INVALID_INPUT",
      message: expect.stringContaining("damaged"),
    });
    expect(await read(null)).toMatchObject({ message: "Send either file or workbook." });
  });
});
