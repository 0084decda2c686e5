/** Runs the program `rotunda` with the arguments of this process. */
import { reportFailure } from "./command.js";
import { program } from "./program.js";

const words = process.argv.slice(2);
await program.parseAsync(words.length > 0 ? words : ["start"], { from: "user" }).catch(reportFailure);
