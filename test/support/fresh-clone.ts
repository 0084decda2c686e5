import { type ChildProcess, execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { packageRoot } from "../../src/platform/package-root.js";

/** Variables of the test run that a new user does not have. */
const OF_THE_RUN = /^(NODE_ENV|NODE_OPTIONS|DATABASE_URL|REDIS_URL|DATA_DIR|KEY_DIR|DEMO|HOST|npm_(?!config_).*)$/;

/** What a clone would contain if everything were committed: no packages, no build and no data. */
export class FreshClone {
  private readonly cwd = mkdtempSync(join(tmpdir(), "rotunda-clone-"));
  private readonly env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !OF_THE_RUN.test(name)));
  private server: ChildProcess | undefined;

  constructor() {
    chmodSync(this.cwd, 0o755); // root runs PostgreSQL as another user
    const root = packageRoot();
    const files = execFileSync("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], { cwd: root });
    for (const path of files.toString().split("\0"))
      if (path && existsSync(join(root, path))) cpSync(join(root, path), join(this.cwd, path));
  }

  /** Runs `npm start` on a free port, and returns the address of the API that it prints. */
  start(): Promise<string> {
    const server = (this.server = spawn("npm", ["start"], { cwd: this.cwd, env: { ...this.env, PORT: "0" } }));
    return new Promise((resolve, reject) => {
      let output = "";
      const read = (text: string): void => {
        output += text;
        if (output.includes("Stop with Ctrl-C")) resolve(/http:\/\/127\.0\.0\.1:\d+\/graphql/.exec(output)![0]);
      };
      for (const stream of [server.stdout, server.stderr]) stream.setEncoding("utf8").on("data", read);
      server.on("error", reject).on("close", () => reject(new Error(`npm start ended:\n${output}`)));
    });
  }

  /** Runs an npm script and returns its output. Rejects if it fails. */
  async run(script: string, ...args: string[]): Promise<string> {
    return (await promisify(execFile)("npm", ["run", script, "--", ...args], { cwd: this.cwd, env: this.env })).stdout;
  }

  /** Stops the server and deletes the folder. */
  async remove(): Promise<void> {
    if (this.server?.kill("SIGINT")) await once(this.server, "exit");
    rmSync(this.cwd, { recursive: true, force: true });
  }
}
