// Covers: deploy/backup. docs/operating/scheduled-backups.md cli/backup.ts
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { runCommand } from "../support/command.js";
import { query } from "../support/embedded-servers.js";
import { eventually } from "../support/eventually.js";
import { programFile } from "../support/quick.mjs";
import { freePort } from "../support/server-process.js";
import { databaseOnServer } from "../support/services.js";
import { Receiver } from "../support/webhooks.js";

function hasPrograms(): boolean {
  try {
    for (const program of ["age", "rclone", "curl", "ssh-keygen"]) execFileSync("which", [program]);
    return true;
  } catch (error) {
    if (process.env["REQUIRE_SERVICES"] === "1") throw error;
    console.warn("SKIPPED: scheduled backups need age, rclone, curl and ssh-keygen.");
    return false;
  }
}

const source = hasPrograms() ? await databaseOnServer() : null;

(source ? describe : describe.skip)("deploy/backup.sh", () => {
  const OLD = "rotunda-20200101T033000Z.dump.age";
  const role = `reader_${randomBytes(4).toString("hex")}`;
  const monitor = new Receiver();
  let folder: string, target: string, sftp: ChildProcess, environment: Record<string, string>;

  /** Runs commands in a shell that has `rotunda` and the settings of backup.env. */
  async function shell(commands: string, changes = {}): Promise<{ code: number | null; output: string }> {
    const child = spawn("bash", ["-ec", commands], { cwd: folder, env: { ...environment, ...changes } });
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
    return { code: (await once(child, "close"))[0], output };
  }
  const backUp = (command = "rotunda backup -", changes = {}) =>
    shell(`"${packageRoot()}/deploy/backup.sh" ${command}`, changes);

  function addFile(name: string, days: number): void {
    const time = new Date(Date.now() - days * 86_400_000);
    writeFileSync(join(target, name), "earlier");
    utimesSync(join(target, name), time, time);
  }

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "rotunda-scheduled-"));
    target = join(folder, "other-machine/rotunda");
    mkdirSync(target, { recursive: true });
    const owner = { databaseUrl: source!.url, keyDir: join(folder, "keys") };
    const imported = await runCommand(owner, "import", [join(packageRoot(), "data/example-conference.json")]);
    expect(imported).toMatchObject({ code: 0 });
    // The role of the backup owns nothing and can only read.
    await query(source!.url, `CREATE ROLE ${role} LOGIN PASSWORD 'word'`);
    for (const kind of ["TABLES", "SEQUENCES"])
      await query(source!.url, `GRANT SELECT ON ALL ${kind} IN SCHEMA public TO ${role}`);
    const program = `#!/bin/sh\nexec "${process.execPath}" "${programFile("dist/src/cli/run.js")}" "$@"\n`;
    writeFileSync(join(folder, "rotunda"), program, { mode: 0o755 });
    const port = await freePort();
    environment = {
      PATH: `${folder}:${process.env["PATH"]}`,
      HOME: folder,
      NODE_ENV: "production",
      DATABASE_URL: Object.assign(new URL(source!.url), { username: role, password: "word" }).href,
      KEY_DIR: owner.keyDir,
      RCLONE_CONFIG: join(folder, "rclone.conf"),
      RCLONE_LOW_LEVEL_RETRIES: "1",
      BACKUP_PUBLIC_KEYS: "public-keys",
      BACKUP_TARGET: "backups:rotunda",
      BACKUP_KEEP_DAYS: "30",
      BACKUP_HEARTBEAT_URL: (await monitor.open()).url,
    };
    const setUp = await shell(`
      age-keygen -o backup-key.txt; age-keygen -y backup-key.txt > public-keys
      for key in client host stranger; do ssh-keygen -t ed25519 -N "" -f $key; done
      echo "[127.0.0.1]:${port} $(cat host.pub)" > known-hosts
      rclone config create backups sftp host=127.0.0.1 port=${port} user=rotunda key_file=client known_hosts_file=known-hosts`);
    expect(setUp).toMatchObject({ code: 0 });
    const options = [`--addr=127.0.0.1:${port}`, "--key=host", "--authorized-keys=client.pub", "--dir-cache-time=0"];
    sftp = spawn("rclone", ["serve", "sftp", dirname(target), ...options], { cwd: folder, env: environment });
    let log = "";
    sftp.stderr!.on("data", (text) => (log += text));
    await eventually(() => log.includes("listening"), 30_000);
  }, 120_000);

  beforeEach(() => {
    for (const name of readdirSync(target)) rmSync(join(target, name));
    addFile(OLD, 31);
    monitor.requests.length = 0;
  });

  afterAll(async () => {
    if (sftp?.kill("SIGKILL")) await once(sftp, "exit");
    monitor.close();
    await query(source!.url, `DROP OWNED BY ${role}; DROP ROLE ${role}`).finally(() => source!.drop());
    rmSync(folder, { recursive: true });
  });

  it("sends an encrypted backup that the guide restores, and deletes only expired backups", async () => {
    const kept = ["notes.txt", "rotunda-20200103T033000Z.dump.age"];
    addFile(kept[0], 400);
    addFile(kept[1], 29);
    addFile(`${OLD}.incomplete`, 31);
    expect(await backUp()).toMatchObject({ code: 0 });
    const names = readdirSync(target).toSorted();
    expect(names).toEqual([...kept, expect.stringMatching(/^rotunda-\d{8}T\d{6}Z\.dump\.age$/)]);
    expect(monitor.requests).toHaveLength(1);
    const file = join(target, names[2]);
    expect(readFileSync(file, "latin1")).not.toMatch(/PGDMP|CREATE TABLE/);

    const copy = (await databaseOnServer())!;
    try {
      const inCopy = { DATABASE_URL: copy.url };
      expect((await shell(`rotunda restore ${file}`, inCopy)).output).toContain("Decrypt it with `age --decrypt`");
      const cut = await shell(`head -c -70000 ${file} | age -d -i backup-key.txt | rotunda restore -`, inCopy);
      expect(cut).toMatchObject({ code: 1, output: expect.stringContaining("Nothing was restored") });
      const guide = readFileSync(join(packageRoot(), "docs/operating/scheduled-backups.md"), "utf8");
      const decrypt = /^age --decrypt .* /m.exec(guide)![0] + file;
      const restored = await shell(`${decrypt}; rotunda restore - < rotunda.dump; rotunda audit verify`, inCopy);
      expect(restored).toMatchObject({ code: 0, output: expect.stringContaining("the audit trail is intact") });
      expect(await query(copy.url, "SELECT city FROM conference")).toEqual([{ city: "Ljubljana" }]);
    } finally {
      await copy.drop();
    }
  }, 120_000);

  it.each<[string, string | undefined, object, RegExp]>([
    ["the database is missing", `env DATABASE_URL=${source?.url}_gone rotunda backup -`, {}, /has failed/],
    ["the dump is cut off", "sh -c 'echo PGDMP; head -c 300000 /dev/zero; kill -KILL $$'", {}, /has failed/],
    ["the command writes to a file", "rotunda backup nightly.dump", {}, /wrote no backup to standard output/],
    ["the public key is wrong", "echo PGDMP", { BACKUP_PUBLIC_KEYS: "known-hosts" }, /has failed/],
    ["the other machine refuses the key", "echo PGDMP", { RCLONE_SFTP_KEY_FILE: "stranger" }, /has failed/],
    ["the target lacks its remote", undefined, { BACKUP_TARGET: "backups" }, /Set BACKUP_TARGET/],
    ["no day is kept", undefined, { BACKUP_KEEP_DAYS: "0" }, /Set BACKUP_KEEP_DAYS/],
    ["there is no command", "", {}, /Usage/],
  ])("fails, and neither adds nor deletes a file, if %s", async (_title, command, changes, message) => {
    const { code, output } = await backUp(command, changes);
    expect(output).toMatch(message);
    expect(code).toBeGreaterThan(0);
    expect(readdirSync(target)).toEqual([OLD]);
    expect(monitor.requests).toEqual([]);
  });

  it("leaves no file with the name of a backup if it is killed itself", async () => {
    const args = ["sh", "-c", "echo PGDMP; head -c 3000000 /dev/zero; sleep 600"];
    const child = spawn(join(packageRoot(), "deploy/backup.sh"), args, {
      cwd: folder,
      env: environment,
      detached: true,
    });
    await eventually(() => readdirSync(target).length > 1, 30_000).finally(() => process.kill(-child.pid!, "SIGKILL"));
    await once(child, "close");
    expect(readdirSync(target).filter((name) => name.endsWith(".dump.age"))).toEqual([OLD]);
  });
});
