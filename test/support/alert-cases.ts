/** Values of time series in the notation of promtool, one for each minute: "1x3" is four ones, and "0+5x2" is 0 5 10. */
export type Series = Readonly<Record<string, string>>;

interface Cases {
  /** When the alert must be firing. */
  readonly minute: number;
  /** Between two values, if it is not a minute. A rate needs two values within its range. */
  readonly interval?: string;
  readonly fires: readonly Series[];
  readonly quiet: readonly Series[];
}

const on = (instance: string, name: string, values: string, labels = ""): Series => ({
  [`${name}{job="rotunda", instance="${instance}"${labels && `, ${labels}`}}`]: values,
});
/** The first node has these values, and the second those of a healthy one. */
const oneNode = (name: string, values: string, healthy = "0x60"): Series => ({
  ...on("a", name, values),
  ...on("b", name, healthy),
});
const bothNodes = (name: string, values: string): Series => oneNode(name, values, values);
const operations = (code: string, values: string): Series =>
  on("a", "rotunda_graphql_operations_total", values, `code="${code}"`);
/** Of 100 measurements in a minute, `slow` take between 1 and 2.5 seconds, and the others less. */
const histogram = (name: string, labels: string, slow: number): Series => ({
  ...on("a", `${name}_bucket`, `0+${100 - slow}x60`, `${labels}, le="1"`),
  ...on("a", `${name}_bucket`, "0+100x60", `${labels}, le="2.5"`),
  ...on("a", `${name}_bucket`, "0+100x60", `${labels}, le="+Inf"`),
});
const durations = (type: string, slow: number): Series =>
  histogram("rotunda_graphql_operation_duration_seconds", `type="${type}"`, slow);
const delays = (audience: string, slow: number): Series =>
  histogram("rotunda_live_delay_seconds", `audience="${audience}"`, slow);
const checks = (failed: string, ready: string): Series => ({
  ...oneNode("rotunda_health_checks_failed", failed),
  ...oneNode("rotunda_ready", ready, "1x60"),
});

/** The cases of each rule in deploy/prometheus-alerts.yml. */
export const ALERT_CASES: Readonly<Record<string, Cases>> = {
  RotundaDown: { minute: 2, fires: [oneNode("up", "1 0x9", "1x60")], quiet: [bothNodes("up", "1 0 1x58")] },
  RotundaNotWatched: { minute: 5, fires: [{ 'up{job="other"}': "1x60" }], quiet: [bothNodes("up", "0x60")] },
  RotundaNotReady: {
    minute: 2,
    fires: [oneNode("rotunda_ready", "1 0x9", "1x60")],
    quiet: [bothNodes("rotunda_ready", "1 0 1x58")],
  },
  RotundaDiskFull: {
    minute: 1,
    fires: [oneNode("rotunda_disk_full_age_seconds", "Inf 10", "Inf Inf")],
    quiet: [oneNode("rotunda_disk_full_age_seconds", "600+60x60", "Inf Inf")],
  },
  RotundaBallotKeyMissing: {
    minute: 3,
    fires: [oneNode("rotunda_ballot_keys_missing", "0 1x9")],
    quiet: [oneNode("rotunda_ballot_keys_missing", "0 1 1 0 NaN NaN NaN NaN 0")],
  },
  RotundaRedisLost: {
    minute: 3,
    fires: [oneNode("rotunda_redis_lost", "0 1x9")],
    quiet: [bothNodes("rotunda_redis_lost", "0 1 1 0x57")],
  },
  RotundaHealthUnknown: {
    minute: 6,
    fires: [checks("0 1x9", "1x60")],
    quiet: [checks("0 1 1 0x57", "1x60"), checks("4x60", "0x60")],
  },
  RotundaUnavailable: {
    minute: 4,
    interval: "30s",
    fires: [operations("UNAVAILABLE", "0+5x60")],
    quiet: [operations("UNAVAILABLE", "0 0 5x58"), operations("ALREADY_VOTED", "0+5x60")],
  },
  RotundaUnexpectedErrors: {
    minute: 2,
    fires: [operations("INTERNAL_SERVER_ERROR", "0 0 1x58")],
    quiet: [operations("INTERNAL_SERVER_ERROR", "3x9 0x50"), operations("UNAVAILABLE", "0+5x60")],
  },
  RotundaSlowMutations: {
    minute: 12,
    fires: [durations("mutation", 60)],
    quiet: [durations("mutation", 40), durations("query", 100)],
  },
  RotundaEventsLate: {
    minute: 3,
    fires: [{ ...delays("staff", 15), ...delays("others", 0) }],
    quiet: [delays("staff", 5)],
  },
  RotundaAuditTrailBehind: {
    minute: 7,
    fires: [on("a", "rotunda_trail_lag_seconds", "0+60x60")],
    quiet: [bothNodes("rotunda_trail_lag_seconds", "0 70 130 0x57"), bothNodes("rotunda_trail_lag_seconds", "40x60")],
  },
  RotundaManyFailedSignIns: {
    minute: 10,
    fires: [bothNodes("rotunda_failed_sign_ins_total", "0+20x60")],
    quiet: [bothNodes("rotunda_failed_sign_ins_total", "0+10x60")],
  },
  RotundaMailPaused: {
    minute: 13,
    fires: [bothNodes("rotunda_mail_pause_seconds", "0+60x60")],
    quiet: [bothNodes("rotunda_mail_pause_seconds", "0+60x9 0x50")],
  },
  RotundaMailFailing: {
    minute: 31,
    fires: [bothNodes("rotunda_mails_unanswered", "0 1x59"), bothNodes("rotunda_mails_rejected", "0 5x59")],
    quiet: [
      bothNodes("rotunda_mails_unanswered", "0 1 1 0x57"),
      bothNodes("rotunda_mails_rejected", "4x60"), // wrong addresses
      bothNodes("rotunda_mails_rejected", "600x15 0x44"), // greylisting
    ],
  },
  RotundaWebhooksFailing: {
    minute: 31,
    fires: [
      bothNodes("rotunda_webhooks_failing", "0 1x59"),
      oneNode("rotunda_webhooks_failing", "NaN ".repeat(60).trim(), "0 1x59"),
    ],
    quiet: [bothNodes("rotunda_webhooks_failing", "0 1x15 0x43")],
  },
};
