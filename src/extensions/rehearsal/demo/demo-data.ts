import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Database } from "../../../platform/database/database.js";
import {
  type ConferenceFile,
  readConferenceFile,
} from "../../../domain/conference-import/file/conference-file.rules.js";
import { type DemoDiscussions, loadDemoDiscussions } from "./demo-discussions.js";
import type { Person } from "../../../domain/conference-import/loading/import-participants.js";
import type { ConferenceLoader } from "../../../domain/conference-import/conference-loader.service.js";

/** Demo codes protect nothing, so they do not need to expire. */
export const DEMO_CODES_EXPIRE_AT = new Date("2100-01-01T00:00:00Z");
const ADMINISTRATOR = { name: "Administrator of the server", code: "demo-admin" };

/** In milliseconds. */
const YEAR = 365 * 86_400_000;

/**
 * Loads the three demo conferences in one transaction. Of the 12th conference, the secretariat and the heads get access codes.
 * `root` is the folder that contains `data/`. The codes are public: the caller must ensure that other machines cannot reach
 * the server.
 */
export async function loadDemo(loader: ConferenceLoader, root: URL | string): Promise<void> {
  const directory = join(typeof root === "string" ? root : fileURLToPath(root), "data", "demo");
  const twelfth = await readDemoFile(join(directory, "hncb-12.json"));
  const fifteenth = await readDemoFile(join(directory, "hncb-15.json"));
  const rehearsal = await readDemoFile(join(directory, "rehearsal-1.json"));
  const discussions = await readFile(join(directory, "hncb-15-discussions.json"), "utf8");
  await loader.loadTogether(async ({ tx, load, createAdministrator }) => {
    await load(keepConsultationsOpen(twelfth), { expiresAt: DEMO_CODES_EXPIRE_AT, demoCode: twelfthCode });
    const { conferenceId } = await load(fifteenth, {
      expiresAt: DEMO_CODES_EXPIRE_AT,
      demoCode: (person) => staffCode(person) ?? headCode(person) ?? delegateCode(person),
    });
    await loadDemoDiscussions(tx, conferenceId, JSON.parse(discussions) as DemoDiscussions);
    await load(rehearsal, { expiresAt: DEMO_CODES_EXPIRE_AT, demoCode: rehearsalCode });
    // Last, so that a second run fails with the clear error that the conferences exist.
    await createAdministrator(ADMINISTRATOR.name, ADMINISTRATOR.code, DEMO_CODES_EXPIRE_AT);
  });
}

/** Returns whether the database has no conference yet. */
export async function isEmpty(database: Database): Promise<boolean> {
  return !(await exists(database, "SELECT FROM conference"));
}

/** Returns whether the database has demo data, whose access codes are public. */
export async function hasDemo(database: Database): Promise<boolean> {
  return exists(database, "SELECT FROM conference WHERE is_demo");
}

async function exists(database: Database, query: string): Promise<boolean> {
  const [row]: { found: boolean }[] = await database.read((tx) => tx.query(`SELECT EXISTS (${query}) AS found`));
  return row!.found;
}

/**
 * Returns the file with a closing time in one year for open consultations. The demo shows conferences of the past as if they took
 * place now, but whether bureaus can answer depends on the clock.
 */
function keepConsultationsOpen(file: ConferenceFile): ConferenceFile {
  const closesAt = new Date(Date.now() + YEAR).toISOString();
  const consultations = file.consultations.map((one) => (one.state === "OPEN" ? { ...one, closesAt } : one));
  return { ...file, consultations };
}

function twelfthCode(person: Person): string | null {
  const code = staffCode(person) ?? headCode(person);
  return code && `${code}-12`;
}

function staffCode({ staff }: Person): string | null {
  return staff ? `demo-${staff.ref}` : null;
}

function headCode({ delegation, delegate }: Person): string | null {
  if (delegate?.function !== "HEAD" || !delegation?.country) return null;
  return `demo-delegate-${delegation.country.toLowerCase()}`;
}

/** Other delegates get a code only if they have a `ref` in the file. */
function delegateCode({ delegate }: Person): string | null {
  return delegate?.ref ? `demo-${delegate.ref}` : null;
}

/** Codes of heads contain only the `ref` of their delegation: demo-rehearsal-zm. */
function rehearsalCode(person: Person): string | null {
  const { delegation, delegate, ref } = person;
  const name = delegate?.function === "HEAD" ? delegation?.ref : ref;
  return name ? `demo-rehearsal-${name}` : null;
}

export async function readDemoFile(path: string): Promise<ConferenceFile> {
  const reading = readConferenceFile(await readFile(path, "utf8"));
  if (reading.ok) return reading.file;
  const problems = reading.problems.map(({ pointer, sentence }) => `${pointer}: ${sentence.en}`);
  throw new Error(`The demo file ${path} is not a valid conference file.\n${problems.join("\n")}`);
}
