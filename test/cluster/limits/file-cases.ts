import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { zipSync } from "fflate";
import { packageRoot } from "../../../src/platform/package-root.js";
import { runCommand } from "../../support/command.js";
import { textCell, withRows, workbookOf } from "../../support/workbooks.js";
import { HEAP_CAP } from "./page.js";
import { accents, ACCEPTED, type Case, RESULT, type Scene, send, times } from "./scene.js";

const EXAMPLE = readFileSync(join(packageRoot(), "data/example-conference.json"), "utf8");
const REJECTED = "CONFERENCE_FILE_REJECTED";
const READ_LIST = `query ($input: ReadDelegateListInput!) { result: readDelegateList(input: $input) { ${RESULT} } }`;

const readList = ({ secretariat, conference }: Scene, file: string): Promise<string> =>
  send(secretariat, READ_LIST, { input: { conferenceId: conference.id, file } });
const readWorkbook = ({ secretariat, conference }: Scene, bytes: Uint8Array): Promise<string> =>
  send(secretariat, READ_LIST, {
    input: { conferenceId: conference.id, workbook: Buffer.from(bytes).toString("base64") },
  });
const readWithCells = async (scene: Scene, row: number, cells: string): Promise<string> =>
  readWorkbook(scene, withRows(await workbookOf({ List: [["Country", "Name"]] }), `<row r="${row}">${cells}</row>`));
const people = (count: number): string =>
  `Country,Name,Function\n${times(count, (index) => `ZM,Person ${index},Adviser`).join("\n")}`;

export const FILE_CASES: Readonly<Record<string, Case>> = {
  "people in a list": {
    attempt: (scene, size) => readList(scene, people(size)),
    farPast: (scene) => readList(scene, people(9_999)),
  },
  "lines of a list, without empty ones": {
    attempt: (scene, size) => readList(scene, people(size - 1)),
    farPast: (scene) => readList(scene, "a\n".repeat(340_000)),
  },
  "columns of a list, without empty ones": {
    attempt: (scene, size) => readList(scene, `Country,Name,Function\nZM,Ada,Adviser${",a".repeat(size - 3)}`),
    farPast: (scene) => readList(scene, ",a".repeat(500_000)),
  },
  "unpacked size of a workbook, without pictures": {
    attempt: (scene, size) => readWorkbook(scene, zipSync({ "xl/workbook.xml": new Uint8Array(size) })),
  },
  "last row with a value in a sheet": {
    attempt: (scene, size) => readWithCells(scene, size, textCell(`A${size}`, "Note")),
    farPast: (scene) => readWithCells(scene, 1_048_576, textCell("XFD1048576", "Note")),
  },
  "last column with a value in a sheet": {
    // GA is column 183.
    attempt: (scene, size) => readWithCells(scene, 3, textCell(`G${String.fromCharCode(65 + size - 183)}3`, "Note")),
  },
  "characters in the cells of a workbook": {
    attempt: async (scene, size) => readWorkbook(scene, await workbookOf({ List: [["a".repeat(size)]] })),
  },
  "characters of a file for `rotunda import`": {
    attempt: (scene, size) => importWithCommand(scene, EXAMPLE.padEnd(size)),
  },
  "levels of nesting": {
    attempt: (scene, size) => rejection(scene, `${"[".repeat(size)}${"]".repeat(size)}`, "", /nested/),
    farPast: (scene) => rejection(scene, "[".repeat(1_000_000), "", /nested/),
  },
  "problems in the response to an invalid file": {
    attempt: async (scene, size) => {
      const unknown = Object.fromEntries(times(size, (index) => [`key${index}`, 1]));
      const problems = await problemsOf(scene, JSON.stringify({ ...JSON.parse(EXAMPLE), ...unknown }));
      return problems.at(-1)!.message.includes("not shown") ? "the others are left out" : ACCEPTED;
    },
  },
};

/** Returns the case of the list at a JSON pointer in a conference file. */
export function fileListCase(pointer: string): Case {
  const attempt = (scene: Scene, size: number): Promise<string> =>
    rejection(scene, exampleWith(pointer, Array(size).fill({})), pointer, /too long/);
  return { attempt, farPast: (scene) => attempt(scene, 340_000) };
}

const fill = (count: number, value: unknown): unknown[] => Array(count).fill(value);
const agendaOf = (count: number, recommendation: object): string =>
  exampleWith("/roundTables/0/agenda", fill(count, { recommendations: fill(50, recommendation) }));

/** Files of up to 1 MiB whose lists are within their limits, but that have as many problems as possible. */
export const COSTLY_FILES: Readonly<Record<string, () => string>> = {
  "empty objects": () => agendaOf(100, { amendments: fill(50, {}) }),
  "invalid refs": () => agendaOf(24, { sponsors: fill(400, 0) }),
  "unknown refs": () => agendaOf(8, { sponsors: fill(400, "a") }),
  "options of a question": () => exampleWith("/consultations", [{ questions: [{ options: fill(500_000, 0) }] }]),
  "repeated keys below a long key": () => `{"${"k".repeat(400_000)}":{${fill(70_000, '"a":1').join()}}}`,
  "unknown keys": () => `{${times(70_000, (index) => `"k${index}":1`).join()}}`,
  accents: () => exampleWith("/series/title", accents(500_000)),
};

/** Lists of delegates of up to 1 MiB that take long to read. */
export const COSTLY_LISTS: Readonly<Record<string, (scene: Scene) => Promise<string>>> = {
  "empty lines": (scene) => readList(scene, "\n".repeat(500_000)),
  "empty lines before its last one": (scene) => readList(scene, `a,b${"\n".repeat(500_000)}a`),
  "lines with separators only": (scene) => readList(scene, `a\n${",\n".repeat(340_000)}`),
  "accents in a country": (scene) => readList(scene, `Country,Name\n${accents(500_000)},Ada`),
  "a very long country": (scene) => readList(scene, `Country,Name\n${"ab ".repeat(330_000)},Ada`),
  "5,000 unknown countries": (scene) =>
    readList(scene, `Country,Name\n${times(4_999, (index) => `Republic of Nowhere ${index},Ada`).join("\n")}`),
  "all lines and columns": (scene) => readList(scene, times(5_000, (index) => `${index}${",a".repeat(99)}`).join("\n")),
  "long cells in its first lines": (scene) =>
    readList(scene, times(30, () => times(100, (index) => `${index} ${"ab ".repeat(110)}`).join()).join("\n")),
  "a row that has a very high number and a value in its first cell": (scene) =>
    readWithCells(scene, 4_000_000_000, textCell("A2", "Note")),
  "capitals in an address": (scene) => readList(scene, `Country,Name,E-mail\nZM,Ada,${"AB ".repeat(330_000)}`),
  quotes: (scene) => readList(scene, '"a'.repeat(330_000)),
};

export async function problemsOf({ administrator }: Scene, file: string): Promise<{ path: string; message: string }[]> {
  const result = "... on ConferenceFileRejected { problems { path message } }";
  const query = `mutation ($file: String!) { importConference(input: { file: $file, dryRun: true }) { ${result} } }`;
  const { data, errors } = await administrator.send(query, { file });
  if (errors) throw new Error(JSON.stringify(errors));
  return data.importConference.problems ?? [];
}

async function rejection(scene: Scene, file: string, path: string, message: RegExp): Promise<string> {
  const problems = await problemsOf(scene, file);
  return problems.some((one) => one.path === path && message.test(one.message)) ? REJECTED : ACCEPTED;
}

function exampleWith(pointer: string, value: unknown): string {
  const file = JSON.parse(EXAMPLE);
  const steps = pointer.split("/").slice(1);
  steps.slice(0, -1).reduce((parent, step) => parent[step], file)[steps.at(-1)!] = value;
  return JSON.stringify(file);
}

async function importWithCommand({ server }: Scene, text: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "rotunda-limits-"));
  try {
    writeFileSync(join(folder, "file.json"), text);
    const { code } = await runCommand(server, "import", [join(folder, "file.json"), "--dry-run"], HEAP_CAP);
    return code === 0 ? ACCEPTED : `exit code ${code}`;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
