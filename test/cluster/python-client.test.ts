// Covers: platform/graphql/ clients/examples/
import { spawn, spawnSync } from "node:child_process";
import { expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

/** The first is the one that .ci/install-tools installs. */
const python = ["/usr/local/lib/gql/bin/python", "python3"].find(
  (program) => spawnSync(program, ["-c", "from gql import GraphQLRequest; import aiohttp, websockets"]).status === 0,
);
if (!python) {
  const hint = "There is no Python with gql 4. Run: bash .ci/install-tools all";
  if (process.env["REQUIRE_SERVICES"] === "1") throw new Error(hint);
  console.warn(`SKIPPED: ${hint}`);
}
const withPython = python ? it : it.skip;
const server = useServer();

withPython(
  "the Python example of the guide loads the schema and prints a comment live",
  async () => {
    const conference = await buildConference(server, { africanDelegations: 1 });
    const { chair, recommendationId } = await openRoundTable(conference);
    const args = ["clients/examples/follow.py", server.url, conference.codes.get("facilitator-africa")!];
    const program = spawn(python!, args, { cwd: packageRoot() });
    let output = "";
    for (const stream of [program.stdout, program.stderr]) stream.on("data", (text) => (output += String(text)));
    const expectOutput = async (text: string): Promise<void> => {
      await eventually(() => output.includes(text) || output.includes("Error"), 40_000, text);
      expect(output).toContain(text);
    };
    try {
      await expectOutput("Events of");
      await chair.execute("PostComment", { recommendationId, body: "Who keeps the data?" });
      await expectOutput("'comment': {'body': 'Who keeps the data?'}");
    } finally {
      program.kill();
    }
  },
  120_000,
);
