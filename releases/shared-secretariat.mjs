/**
 * `node releases/shared-secretariat.mjs FOLDER`: lets the build of release 0.0.1 in FOLDER load the next conference of the
 * series with the secretariat's account of the first one. This release loads its demo conferences with the same call, but
 * marks them as demo data, which a server in production refuses.
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { FILE } from "./conference.mjs";

/** @param {string} path */
const load = (path) => import(pathToFileURL(join(process.argv[2], "dist", path)).href);
const { withFoundation } = await load("scripts/command.js");
const { readConfig } = await load("src/config.js");
const { readConferenceFile } = await load("src/domain/intake/conference-file.rules.js");

const next = {
  number: 2,
  title: "Second Annual Meeting of River Authorities",
  startsOn: "2027-05-10",
  endsOn: "2027-05-11",
};
const { file } = readConferenceFile(JSON.stringify({ ...FILE, conference: { ...FILE.conference, ...next } }));

await withFoundation(readConfig(process.env), async ({ database, journal, codes }) => {
  const { IntakeService } = await load("src/domain/intake/intake.service.js");
  const [{ id }] = await database.read((tx) =>
    tx.query("SELECT account_id AS id FROM participation WHERE is_secretariat"),
  );
  const options = { expiresAt: new Date(next.endsOn), accounts: new Map([["secretariat", id]]) };
  await new IntakeService(database, journal, codes).load(file, options);
});
