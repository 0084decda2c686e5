// Covers: docs/api/procedures.md domain/documents/
import { execFileSync } from "node:child_process";
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import JSZip from "jszip";
import { packageRoot } from "../../src/platform/package-root.js";
import { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { download, downloadRows } from "../support/files.js";
import { openRoundTable } from "../support/open-round-table.js";
import { adopt, propose } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";
import { useServer } from "../support/server.js";

/** Typst would fail if it read this as markup. */
const MARKUP = "=1+1 #panic() ] *a* $ </w:t><b> & {title}";

const FILES = `query($id: ID!, $locale: Locale!) { roundTable(id: $id) { files(locale: $locale) { ...F }
  ballots(last: 1) { nodes { files(locale: $locale) { ...F } } }
  conference { files(locale: $locale) { ...F } internalFiles(locale: $locale) { ...F } } } }
  fragment F on DocumentFile { kind format path }`;

async function filesOf(
  client: Client,
  id: string,
  locale = "EN",
): Promise<{ kind: string; format: string; path: string }[]> {
  const { roundTable } = (await client.send(FILES, { id, locale })).data;
  return [roundTable, roundTable.conference, ...roundTable.ballots.nodes].flatMap((one) => [
    ...one.files,
    ...(one.internalFiles ?? []),
  ]);
}

describe("files", () => {
  const server = useServer({});
  let conferenceId: string;
  let plenaryId: string;
  let secretariat: Client;
  let delegate: Client;
  beforeAll(async () => {
    const conference = await buildConference(server, { africanDelegations: 1, organisation: MARKUP });
    const plenary = await openRoundTable(conference, "plenary", ["head-ca", "head-us"]);
    [conferenceId, plenaryId, delegate] = [conference.id, plenary.id, plenary.heads.get("head-ca")!];
    secretariat = await conference.as("secretariat");
    const recommendationId = await propose(plenary, "head-ca", { title: MARKUP, text: "Text 中 \uffff" });
    for (const locale of ["AR", "FR", "ES"])
      await secretariat.mutate("fileTranslation", {
        recommendationId,
        expectedVersion: 1,
        locale,
        text: locale,
        isConformed: true,
      });
    await adopt(plenary, recommendationId);
    const draft = { conferenceId, preamble: [], expectedVersion: 0, recommendationIds: [recommendationId] };
    await expectSuccess(secretariat.mutate("arrangeConclusions", draft));
  });

  it.each(["AR", "EN", "FR", "ES"])("exist in all formats in %s, and markup stays text", async (locale) => {
    const files = (await filesOf(secretariat, plenaryId, locale)).filter(
      ({ kind }) => !/FOLLOW_UP|PROGRAMME/.test(kind),
    );
    expect(files).toHaveLength(12);
    for (const { format, path } of files) {
      const response = await download(secretariat, path);
      expect([path, response.status]).toEqual([path, 200]);
      expect(response.headers.get("content-disposition")).toMatch(/^attachment; filename="[\w-]+\.\w+"$/);
      const content = Buffer.from(await response.arrayBuffer());
      if (format === "PDF") expect(content.toString("latin1")).toMatch(new RegExp(`/Lang ?\\(${locale}`, "i"));
      if (format === "CSV") expect(content.toString()).toContain(MARKUP);
      if (format !== "DOCX") continue;
      const xml = await (await JSZip.loadAsync(content)).file("word/document.xml")!.async("string");
      expect(xml).toContain("&lt;/w:t&gt;&lt;b&gt; &amp; {title");
      expect(xml).not.toMatch(/undefined|\uffff/);
      expect(xml.includes("<w:bidi/>")).toBe(locale === "AR");
    }
  });

  it("contain the conclusions only once they are published, and their draft only for the secretariat", async () => {
    for (const reader of [delegate, secretariat])
      expect(await downloadRows(reader, "conclusions", conferenceId)).toBeNull();
    expect(await downloadRows(delegate, "internal-conclusions", conferenceId)).toBeNull();
    expect(await downloadRows(secretariat, "internal-conclusions", conferenceId)).toHaveLength(1);
    expect((await filesOf(delegate, plenaryId)).map(({ kind }) => kind)).not.toContain("CONCLUSIONS");
    await expectSuccess(secretariat.mutate("publishConclusions", { conferenceId }));
    expect(await downloadRows(delegate, "conclusions", conferenceId, "fr")).toMatchObject([
      { title: `'${MARKUP}`, text: "FR" },
    ]);
  });

  it("can be downloaded with a read-only API token", async () => {
    const { token } = await secretariat.mutate("createApiToken", { conferenceId, name: "Archive" }, "token");
    expect(await downloadRows(server.client(token), "attendance", plenaryId)).toHaveLength(4);
  });

  it("need a token and a valid address", async () => {
    const path = `/files/attendance/${plenaryId}/en.pdf`;
    expect((await download(server.client(), path)).status).toBe(401);
    expect((await download(delegate, path, "HEAD")).status).toBe(200);
    expect((await download(delegate, path.replace(plenaryId, "1"))).status).toBe(404);
    for (const [right, wrong] of [
      ["en.", "de."],
      ["pdf", "exe"],
      ["attendance", "constructor"],
      ["attendance", "follow-up"],
    ] as const)
      expect((await download(delegate, path.replace(right, wrong))).status).toBe(400);
  });
});

describe("a server without the PDF package", () => {
  const root = mkdtempSync(join(tmpdir(), "rotunda-files-"));
  let server: ServerProcess;
  let client: Client;
  let id: string;
  beforeAll(async () => {
    chmodSync(root, 0o755); // PostgreSQL can run as another user
    const link = (path: string): void => symlinkSync(join(packageRoot(), path), join(root, path));
    cpSync(join(packageRoot(), "dist"), join(root, "dist"), { recursive: true });
    mkdirSync(join(root, "node_modules"));
    for (const name of readdirSync(join(packageRoot(), "node_modules")))
      if (name !== "@myriaddreamin") link(`node_modules/${name}`);
    ["package.json", "data", "schema", "scripts"].forEach(link);
    server = await startServer({ DATA_DIR: join(root, ".data"), PORT: String(await freePort()), NODE_PATH: "" }, root);
    client = new Client(server.url, /#token=(\S+)/.exec(server.output())![1]);
    id = (await client.send("{ viewer { facilitatedRoundTables { id } } }")).data.viewer.facilitatedRoundTables[0].id;
  }, 150_000);
  afterAll(async () => {
    server.signal("SIGTERM");
    await server.exited;
    rmSync(root, { recursive: true, force: true });
  });

  it("says so, and offers the other formats", async () => {
    expect(server.output()).toContain("cannot write PDF files");
    const files = await filesOf(client, id);
    expect(new Set(files.map(({ format }) => format))).toEqual(new Set(["DOCX", "CSV"]));
    for (const { path } of files) expect((await download(client, path)).status).toBe(200);
    expect(await (await download(client, `/files/attendance/${id}/en.pdf`)).text()).toContain("cannot write PDF files");
  });

  it("serves the example of docs/api/procedures.md", () => {
    const [, script] = /```sh\n(.*?)```/s.exec(readFileSync(join(packageRoot(), "docs/api/procedures.md"), "utf8"))!;
    execFileSync("bash", ["-ec", script!.replaceAll("127.0.0.1:4000", new URL(server.url).host)], { cwd: root });
    expect(readdirSync(root)).toContainEqual(expect.stringMatching(/^summary-record-HNCB-15-\w+-fr\.docx$/));
  });

  (process.platform === "linux" ? it : it.skip)(
    "keeps working while the rendering process hangs, and replaces it after a crash",
    async () => {
      await downloadRows(client, "attendance", id, "es");
      const children = readFileSync(`/proc/${server.pid}/task/${server.pid}/children`, "utf8").trim().split(" ");
      const pid = Number(
        children.find((child) => readFileSync(`/proc/${child}/cmdline`, "utf8").includes("render.process")),
      );
      process.kill(pid, "SIGSTOP");
      const path = `/files/attendance/${id}/ar.csv`;
      const waiting = download(client, path);
      try {
        expect((await client.send("{ serverTime }")).errors).toBeUndefined();
      } finally {
        process.kill(pid, "SIGKILL");
      }
      expect([200, 503]).toContain((await waiting).status); // 200 if its task was sent after the crash
      await eventually(async () => (await download(client, path)).ok);
    },
  );
});
