/** Runs the program `rotunda` with the arguments of this process. */
import { reportFailure } from "./command.js";
import { program } from "./program.js";

/** What a shell reports for a program whose reader has left, as in `rotunda help | head`. */
const BROKEN_PIPE = 141;

// The command goes on to its end, so that it closes what it has opened.
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  if (process.stdout.listenerCount("error") > 1) return; // a server ignores all errors of its output
  if (error.code !== "EPIPE") throw error;
  process.exitCode = BROKEN_PIPE;
});

const words = process.argv.slice(2);
await program.parseAsync(words.length > 0 ? words : ["start"], { from: "user" }).catch(reportFailure);
