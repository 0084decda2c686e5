// Covers: cli/
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { expect, it } from "@jest/globals";
import { programFile } from "../support/quick.mjs";

it("a command prints no error if the reader of its output has left, as in `rotunda help | head`", async () => {
  const command = spawn(process.execPath, [programFile("dist/src/cli/run.js"), "help"], { env: {} });
  command.stdout.destroy();
  const [errors, [code]] = await Promise.all([text(command.stderr), once(command, "close")]);
  expect({ errors, code }).toEqual({ errors: "", code: 141 });
});
