import { readConfig } from "../../src/config.js";
import { EMBLEM_UPLOAD_MS } from "../../src/domain/documents/masthead/masthead.service.js";
import { JOINING_LIMITS } from "../../src/domain/joining/joining.rules.js";
import { UPLOAD_MS } from "../../src/domain/presentations/slides.service.js";
import { FILE_UPLOAD_MS } from "../../src/extensions/text-files/file-limits.js";
import { LIVE_QUERY_LIMITS } from "../../src/event-log/live-queries/limits.js";
import { WAITING_LIMITS } from "../../src/platform/database/connection-shares.js";
import { LIMITS } from "../../src/platform/graphql/limits.js";
import { CONNECTION_INTERVALS, CONNECTION_LIMITS } from "../../src/platform/http/limits.js";
import { markdownTable, type Row } from "./markdown.js";

/** The tables of docs/reference/limits.md whose limits depend on time or load, so that no test can try their exact point. */
export function loadTables(): Record<string, string> {
  const head = ["what", "limit", "refusal"];
  return {
    "time and load": markdownTable(head, TIME_AND_LOAD),
    "live queries": markdownTable(head, LIVE_QUERIES),
    joining: markdownTable(head, JOINING),
  };
}

const seconds = (milliseconds: number): string => `${milliseconds / 1_000} seconds`;
const mebibytes = (bytes: number): string => `${bytes / 2 ** 20} MiB`;

const TIME_AND_LOAD: readonly Row[] = [
  ["time to send the headers", seconds(CONNECTION_INTERVALS.headersTimeout), "status 408"],
  ["time to send a request", seconds(CONNECTION_INTERVALS.requestTimeout), "status 408"],
  ["time to send slides", seconds(UPLOAD_MS), "status 408"],
  ["time to send an emblem", seconds(EMBLEM_UPLOAD_MS), "status 408"],
  ["time to send a Word or PDF file", seconds(FILE_UPLOAD_MS), "status 408"],
  ["idle HTTP connection", seconds(CONNECTION_INTERVALS.keepAliveTimeout), "it is closed"],
  ["time until `connection_init`", seconds(CONNECTION_INTERVALS.initWait), "close code 4408"],
  ["socket without a token", seconds(CONNECTION_INTERVALS.signInWait), "close code 4401"],
  ["time in which a socket reads nothing", seconds(CONNECTION_INTERVALS.stalledAfter), "close code 1013"],
  ["messages on a socket in a minute, on average", CONNECTION_LIMITS.messagesPerMinute, "close code 4429"],
  [
    "sockets of a node, unless `MAX_SOCKETS` is set",
    readConfig({}).maxSockets,
    "close code 1013 for the oldest without a token; status 503 if there is none",
  ],
  [
    "mutations that wait for one round table, or for the batches of one ballot or other subject",
    WAITING_LIMITS.lineLength,
    "`UNAVAILABLE`",
  ],
  ["time that they wait", seconds(WAITING_LIMITS.lineMilliseconds), "`UNAVAILABLE`"],
  [
    "time to get a database connection; for a vote, also its locks",
    seconds(WAITING_LIMITS.connectionMilliseconds),
    "`UNAVAILABLE`",
  ],
  ["running operations of a person", LIMITS.parallelOperations, "others wait"],
  ["running operations of an address before signing in", LIMITS.parallelOperationsPerAddress, "others wait"],
];

const LIVE_QUERIES: readonly Row[] = [
  ["different live queries of a person", LIVE_QUERY_LIMITS.differentPerAccount, "`LIMIT_EXCEEDED`"],
  ["different live queries of a round table", LIVE_QUERY_LIMITS.differentPerTopic, "`LIMIT_EXCEEDED`"],
  ["size of a live query's result", mebibytes(LIVE_QUERY_LIMITS.resultBytes), "`LIMIT_EXCEEDED`"],
  ["size of all live queries of a node", mebibytes(LIVE_QUERY_LIMITS.nodeBytes), "`LIMIT_EXCEEDED`"],
];

const JOINING: readonly Row[] = [
  [
    "unknown joining codes of an address; then its short codes are not looked up",
    JOINING_LIMITS.guessesPerMinute,
    "`JOINING_REFUSED`, `TOO_MANY_JOINING_CODES`",
  ],
  ["requests to join of an address", JOINING_LIMITS.requestsPerMinute, "`JOINING_REFUSED`, `TOO_FREQUENT`"],
  ["requests of a conference that wait or can be undone", JOINING_LIMITS.requests, "`INVALID_STATE`, `JOINING_FULL`"],
];
