// Preloaded into a server: its waiting lines are short, and nothing times out while a test holds a lock.
import pg from "pg";
import { WAITING_LIMITS } from "../../dist/src/platform/database/connection-shares.js";
import { TIMEOUTS } from "../../dist/src/platform/database/pool-options.js";

const HOUR = 3_600_000;
Object.assign(WAITING_LIMITS, { lineLength: 20, lineMilliseconds: HOUR, connectionMilliseconds: HOUR });
Object.assign(TIMEOUTS, { statement_timeout: HOUR, lock_timeout: HOUR });

const { connect } = pg.Client.prototype;
pg.Client.prototype.connect = function (...args) {
  this.connectionParameters.query_timeout = 0;
  return connect.apply(this, args);
};
