/**
 * Runs the steps of the Dockerfile, starts the result on a read-only root file system, and sends it a query. An empty
 * Debian root with Node from conda-forge replaces the base image. .ci/image starts this program with an empty folder.
 */
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, chmodSync, cpSync, existsSync, mkdirSync } from "node:fs";
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import pg from "pg";

const repository = fileURLToPath(new URL("..", import.meta.url));
const [, , work] = process.argv;
const output = (program, ...args) => execFileSync(program, args, { cwd: repository, encoding: "utf8" }).trim();
const linesOf = (text) => text.split("\n").filter((line) => !/^\s*(#|$)/.test(line));
const say = (text) => console.log(`${String(Math.round(performance.now() / 1000)).padStart(4)} s  ${text}`);
const bases = new Map();

const built = await build(readFileSync(join(repository, "Dockerfile"), "utf8"));
await withDatabase((url) => check(built, url));
say("The image works.");

/** Builds all stages at the same time, like Docker, and returns the last one. */
async function build(dockerfile) {
  const stages = new Map();
  const text = linesOf(dockerfile).join("\n").replaceAll("\\\n", "");
  for (const stage of text.split(/^(?=FROM )/m)) {
    const [from, ...steps] = linesOf(stage);
    const [, base, , name = "image"] = from.split(" ");
    stages.set(name, buildStage(name, base, steps, stages));
  }
  await Promise.allSettled(stages.values()); // after a failure, no step may keep running
  return (await Promise.all(stages.values())).at(-1);
}

async function buildStage(name, base, steps, stages) {
  const PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
  const stage = { root: join(work, name), env: { PATH }, WORKDIR: "/", USER: "0:0" };
  if (!bases.has(base)) bases.set(base, makeBase(base));
  await run("cp", "--archive", await bases.get(base), stage.root);
  for (const step of steps) {
    const [, instruction, text] = /^(\S+) +(.*)$/.exec(step);
    if (instruction === "RUN") await run("bwrap", ...container(stage, npmSettings(), ["sh", "-c", text]));
    else if (instruction === "COPY") await copy(stage, text, stages);
    else if (instruction === "ENV") Object.assign(stage.env, Object.fromEntries(text.split(" ").map(nameAndValue)));
    else if (["WORKDIR", "USER", "EXPOSE"].includes(instruction)) stage[instruction] = text;
    else if (["ENTRYPOINT", "CMD", "HEALTHCHECK"].includes(instruction))
      stage[instruction] = JSON.parse(text.slice(text.indexOf("[")));
    else throw new Error(`This script does not know the instruction ${instruction}.`);
    mkdirSync(join(stage.root, stage.WORKDIR), { recursive: true });
    say(`${name}: ${step.slice(0, 90)}`);
  }
  return stage;
}

function nameAndValue(text) {
  return /^(\w+)=([^"$]*)$/.exec(text).slice(1);
}

/** Returns a root with what the official image has: Debian, Node, npm and the user "node". */
async function makeBase(name) {
  const [, version, suite] = /^node:(\d+)-(\w+)-slim$/.exec(name);
  const [root, node] = [join(work, `${suite}-${version}`), join(work, `node-${version}`)];
  const [mirror] = linesOf(output("apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian"));
  assert.ok(mirror, "This machine knows no Debian mirror. Run apt-get update.");
  const settings = linesOf(output("apt-config", "dump")).filter((line) =>
    /^Acquire::(Check-|https?::Proxy)/.test(line),
  );
  const options = ["--variant=apt", "--dpkgopt=force-unsafe-io", ...settings.map((line) => `--aptopt=${line}`)];
  const packages = ["--channel", "conda-forge", "--override-channels", `nodejs=${version}`];
  await run("micromamba", "create", "--yes", "--prefix", node, ...packages);
  await run("mmdebstrap", ...options, suite, root, mirror);
  await run("mv", node, join(root, "usr/local/node"));
  for (const program of ["node", "npm"]) symlinkSync(`../node/bin/${program}`, join(root, "usr/local/bin", program));
  appendFileSync(join(root, "etc/passwd"), "node:x:1000:1000::/home/node:/bin/bash\n");
  appendFileSync(join(root, "etc/group"), "node:x:1000:\n");
  say(`made a root in place of ${name}`);
  return root;
}

async function copy(stage, text, stages) {
  const [, from, source, destination] = /^(?:--from=(\w+) )?(\S+) (\S+)$/.exec(text);
  const target = join(stage.root, resolve(stage.WORKDIR, destination));
  if (from) return run("cp", "--archive", "--no-target-directory", join((await stages.get(from)).root, source), target);
  assert.equal(source, ".", "This script copies only the whole repository.");
  const patterns = linesOf(readFileSync(join(repository, ".dockerignore"), "utf8"));
  for (const path of linesOf(output("git", "ls-files", "--cached", "--others", "--exclude-standard"))) {
    const last = patterns.findLast((one) => one === "*" || `${path}/`.startsWith(`${one.replace(/^!/, "")}/`));
    if (!last || last.startsWith("!")) cpSync(join(repository, path), join(target, path));
  }
}

/** Returns options of bwrap that give a step the registry, the certificates and the cache of this machine's npm. */
function npmSettings() {
  const config = JSON.parse(output("npm", "config", "list", "--json"));
  const files = ["userconfig", "cafile", "cache"].filter((name) => config[name] && existsSync(config[name]));
  const values = ["registry", "proxy", "https-proxy"].filter((name) => config[name]);
  return [
    ...["--tmpfs", "/run"],
    ...files.flatMap((name) => ["--bind", config[name], `/run/${name}`]),
    ...files.flatMap((name) => ["--setenv", `npm_config_${name}`, `/run/${name}`]),
    ...values.flatMap((name) => ["--setenv", `npm_config_${name.replace("-", "_")}`, config[name]]),
  ];
}

/** Returns the arguments of bwrap that run a command in a stage, with its user, folder and variables. */
function container({ root, env, WORKDIR, USER }, options, command) {
  const [user, group] = USER.split(":");
  return [
    ...["--bind", root, "/", "--proc", "/proc", "--dev", "/dev", "--perms", "1777", "--tmpfs", "/tmp"],
    ...["/etc/hosts", "/etc/resolv.conf"].flatMap((path) => ["--ro-bind", path, path]),
    ...["--clearenv", "--setenv", "HOME", user === "0" ? "/root" : "/home/node", "--chdir", WORKDIR],
    ...Object.entries(env).flatMap((variable) => ["--setenv", ...variable]),
    ...options,
    ...["setpriv", "--reuid", user, "--regid", group, "--clear-groups", "--pdeathsig", "KILL", ...command],
  ];
}

/** Uses the image as compose.yaml does: with volumes, read-only keys and the address of the database in a file. */
async function check(image, databaseUrl) {
  assert.notEqual(image.USER.split(":")[0], "0", "The image runs as root.");
  assert.ok(!existsSync(join(image.root, "opt/rotunda/node_modules/typescript")), "The image has development tools.");
  const [volumes, secret] = [join(work, "volumes"), join(work, "database_url")];
  await run("cp", "--archive", join(image.root, image.WORKDIR), volumes);
  writeFileSync(secret, `${databaseUrl}\n`);
  chmodSync(secret, 0o444);
  const stage = { ...image, env: { ...image.env, DATABASE_URL_FILE: "/run/database_url", DRAIN_SECONDS: "0" } };
  stage.env.BALLOT_KEY_DIR = "/var/lib/rotunda/ballots";
  const mounts = ["--tmpfs", "/run", "--ro-bind", secret, "/run/database_url", "--bind", volumes, image.WORKDIR];
  const inImage = (command) => container(stage, [...mounts, "--remount-ro", "/"], command);
  const rotunda = (...args) => run("bwrap", ...inImage([...image.ENTRYPOINT, ...args]));

  await rotunda("admin", "make-keys");
  mounts.push("--ro-bind", join(volumes, "keys"), image.env.KEY_DIR);
  const accessCode = (await rotunda("import", "/opt/rotunda/data/example-conference.json")).trim();
  await rotunda("backup", "backups/rotunda.dump");

  stage.env.PORT = "0";
  // Other findings depend on the PostgreSQL of this machine.
  assert.match(await rotunda("doctor").catch(({ message }) => message), /^ok +fonts:/m);
  const server = start("bwrap", "--info-fd", "3", ...inImage([...image.ENTRYPOINT, ...image.CMD]));
  const pid = Number(/"child-pid": (\d+)/.exec(await once(server.child.stdio[3], "data"))[1]);
  const portOf = () => /http:\/\/[\w.]+:(\d+)/.exec(server.stdout)?.[1];
  try {
    for (let turn = 0; !portOf() && server.child.exitCode === null && turn < 1_200; turn += 1) await sleep(100);
    assert.ok(portOf(), `The server did not start:\n${server.stderr}`);
    stage.env.PORT = portOf();
    await run("bwrap", ...inImage(image.HEALTHCHECK));
    await checkApi(`http://127.0.0.1:${portOf()}`, accessCode);
  } finally {
    if (server.child.exitCode === null) process.kill(pid, "SIGTERM");
  }
  await server.ended;
  await assert.rejects(run("bwrap", ...inImage(image.HEALTHCHECK)), "The health check passes without a server.");
}

async function checkApi(origin, accessCode) {
  const send = async (query, headers) => {
    const request = { method: "POST", headers: { "content-type": "application/json", ...headers } };
    const response = await fetch(`${origin}/graphql`, { ...request, body: JSON.stringify({ query }) });
    const { data, errors } = await response.json();
    assert.equal(errors, undefined);
    return data;
  };
  const input = JSON.stringify(accessCode);
  const { signIn } = await send(
    `mutation { signIn(input: { accessCode: ${input} }) { ... on SignInSuccess { accessToken } } }`,
  );
  const authorization = `Bearer ${signIn.accessToken}`;
  const { conferences } = await send("{ conferences(first: 1) { nodes { city } } }", { authorization });
  assert.deepEqual(conferences.nodes, [{ city: "Ljubljana" }]);
  assert.match(await (await fetch(origin)).text(), /<script/);
  assert.equal((await fetch(`${origin}/sdk.tgz`, { method: "HEAD" })).status, 200);
  say("The server answers a query, and serves the web app and the SDK.");
}

async function withDatabase(use) {
  const url = new URL(process.env.TEST_POSTGRES_URL ?? "postgres://postgres@127.0.0.1:5432/postgres");
  const client = new pg.Client({ connectionString: url.href });
  const name = `rotunda_image_${process.pid}`;
  await client.connect();
  try {
    await client.query(`CREATE DATABASE ${name}`);
    await use(new URL(`/${name}${url.search}`, url).href);
  } finally {
    await client.query(`DROP DATABASE IF EXISTS ${name} WITH (FORCE)`);
    await client.end();
  }
}

/** Returns what a program prints to stdout. Rejects with all its output if it fails. */
function run(program, ...args) {
  return start(program, ...args).ended;
}

function start(program, ...args) {
  const child = spawn(program, args, { stdio: ["ignore", "pipe", "pipe", "pipe"] });
  const started = { child, stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"]) child[name].on("data", (text) => (started[name] += text));
  started.ended = once(child, "close").then(([code]) => {
    if (code === 0) return started.stdout;
    throw new Error(`${program} … ${args.slice(-3).join(" ")} failed:\n${started.stdout}${started.stderr}`);
  });
  started.ended.catch(() => undefined); // the caller may wait for it later
  return started;
}
