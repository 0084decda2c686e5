/** `rotunda import`: loads a conference file (docs/reference/conference-file.md) and prints the access code of the secretariat. */
import { readFile, stat } from "node:fs/promises";
import { utf8Of } from "../../common/utf8.js";
import { readConfig } from "../config.js";
import {
  type ConferenceFile,
  type Problem,
  readConferenceFile,
} from "../domain/conference-import/file/conference-file.rules.js";
import { credentialsWarnings } from "../domain/conference-import/file/import-warnings.rules.js";
import type { ConferenceLoader, LoadedConference } from "../domain/conference-import/conference-loader.service.js";
import { accessCodeExpiry } from "../domain/conference/access/access-codes.service.js";
import { pointerTo } from "../domain/conference/checks/problem.rules.js";
import { DataRejected } from "../platform/database/batch-insert.js";
import type { Infrastructure } from "../server/infrastructure.js";
import { CommandRefused, withInfrastructure } from "./command.js";

/** The reader accepts up to 16 million UTF-16 code units, which are at most three bytes each. */
const MAX_BYTES = 48_000_000;

export async function importFile(
  path: string,
  { dryRun, asPracticeCopy = false }: { dryRun?: true; asPracticeCopy?: boolean },
): Promise<void> {
  const config = readConfig(process.env);
  const file = await readValid(path);
  const options = { asPracticeCopy, expiresAt: accessCodeExpiry(file, Date.now()) };
  if (dryRun) {
    const { withInfrastructureForDryRun } = await import("./dry-run.js");
    const { tried, isEmpty } = await withInfrastructureForDryRun(config, async (infrastructure, isEmpty) => {
      const tried = await withLoader(infrastructure, path, (loader) => loader.tryLoad(file, options));
      return { tried, isEmpty };
    });
    showWarnings(tried);
    const where = isEmpty ? " It was tried in an empty database, because the server has not prepared its own yet." : "";
    return void process.stdout.write(`${path} is valid: ${editionOf(tried)}.${where} Nothing was loaded.\n`);
  }
  const loaded = await withInfrastructure(config, (infrastructure) =>
    withLoader(infrastructure, path, (loader) => loader.load(file, options)),
  );
  for (const { code } of loaded.access) process.stdout.write(`${code}\n`);
  process.stderr.write(summaryOf(loaded));
  showWarnings(loaded.file);
}

function editionOf({ series, conference }: ConferenceFile): string {
  return `${series.code} ${conference.number}, ${conference.title}`;
}

function showWarnings(file: ConferenceFile): void {
  for (const { message } of credentialsWarnings(file)) process.stderr.write(`Warning: ${message}\n`);
}

/** Runs `work` with a loader. Data that only the database rejects is reported like all other problems of the file. */
async function withLoader<T>(
  { transactions, codes }: Infrastructure,
  path: string,
  work: (loader: ConferenceLoader) => Promise<T>,
): Promise<T> {
  const { ConferenceLoader } = await import("../domain/conference-import/conference-loader.service.js");
  const { HOOKS } = await import("../server/hooks.js");
  try {
    return await work(new ConferenceLoader(transactions, codes, HOOKS));
  } catch (error) {
    if (!(error instanceof DataRejected)) throw error;
    return refuseFile(path, [{ pointer: pointerTo(error.path), sentence: error.sentence, kind: "CONFLICT" }]);
  }
}

async function readValid(path: string): Promise<ConferenceFile> {
  const result = readConferenceFile(await readText(path));
  return result.ok ? result.file : refuseFile(path, result.problems);
}

function refuseFile(path: string, problems: readonly Problem[]): never {
  const lines = problems.map(({ pointer, sentence }) => `${pointer || "(whole file)"}: ${sentence.en}`);
  const count = lines.length === 1 ? "1 problem" : `${lines.length} problems`;
  throw new CommandRefused(`${lines.join("\n")}\n\n${path} has ${count}. Nothing was loaded.`);
}

async function readText(path: string): Promise<string> {
  try {
    const { size } = await stat(path);
    if (size > MAX_BYTES) throw new CommandRefused(`${path} is too large for a conference file: ${size} bytes.`);
    const text = utf8Of(await readFile(path));
    if (text === null)
      throw new CommandRefused(`${path} is not UTF-8. Save it as UTF-8 in your editor. Nothing was loaded.`);
    return text;
  } catch (error) {
    if (error instanceof CommandRefused) throw error;
    throw new CommandRefused(`${path} ${reasonOf((error as NodeJS.ErrnoException).code)}. Nothing was loaded.`);
  }
}

function reasonOf(code: string | undefined): string {
  if (code === "ENOENT") return "does not exist";
  if (code === "EISDIR") return "is a directory";
  if (code === "EACCES" || code === "EPERM") return "may not be read by this user";
  return `cannot be read (${code ?? "unknown reason"})`;
}

function summaryOf({ conferenceId, file, access }: LoadedConference): string {
  const edition = editionOf(file);
  const [secretariat] = access;
  if (!secretariat)
    return `${edition}, was loaded. Its id is ${conferenceId}. The file has no staff with the role SECRETARIAT, so nobody can issue access codes or open the conference.\n`;
  const { name, expiresAt } = secretariat;
  const lines = [
    `${edition}, was loaded. Its id is ${conferenceId}; its state is ${file.state}.`,
    `This is the access code of its secretariat (${name}), valid until ${expiresAt.toISOString()}. It is shown only now; the server stores only a hash.`,
    "Give it to the secretariat, which replaces it first and then issues the codes of all others.",
  ];
  return `${lines.join("\n")}\n`;
}
