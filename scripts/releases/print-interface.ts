/** Prints the interface.json of this version, for releases/record.mjs. */
import { currentInterface } from "./current-interface.js";

console.log(JSON.stringify(currentInterface().names, null, 2));
