# Alert rules for Prometheus. They expect that the job of the servers is called "rotunda". See docs/operating/monitoring.md.
groups:
  - name: rotunda
    rules:
      - alert: RotundaDown
        expr: up{job="rotunda"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Prometheus cannot read the metrics of {{ $labels.instance }}. Check that the node runs, and that METRICS_TOKEN is right.
      - alert: RotundaNotWatched
        expr: absent(up{job="rotunda"})
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Prometheus has no target in the job "rotunda", so no other alert can fire. Add the nodes to scrape_configs.
      - alert: RotundaNotReady
        expr: rotunda_ready{job="rotunda"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The node {{ $labels.instance }} cannot write to the database. Check that PostgreSQL runs, can be reached and is the primary, and run "rotunda doctor". Do not restart the node.
      - alert: RotundaDiskFull
        expr: rotunda_disk_full_age_seconds{job="rotunda"} < 600
        labels: { severity: critical }
        annotations:
          summary: A full disk has made {{ $labels.instance }} refuse a change. Free some space for PostgreSQL or in BALLOT_KEY_DIR.
      - alert: RotundaBallotKeyMissing
        expr: rotunda_ballot_keys_missing{job="rotunda"} > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The node {{ $labels.instance }} lacks the key of an open secret ballot. Give it the KEY_DIR and BALLOT_KEY_DIR of the other nodes. If none has the key, ask the chair to cancel and repeat the ballot.
      - alert: RotundaRedisLost
        expr: rotunda_redis_lost{job="rotunda"} == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The node {{ $labels.instance }} cannot use Redis, so events of other nodes come late. Run "rotunda doctor", and repair Redis.
      - alert: RotundaHealthUnknown
        expr: rotunda_health_checks_failed{job="rotunda"} > 0 and rotunda_ready{job="rotunda"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The node {{ $labels.instance }} cannot check the audit trail, ballot keys, webhooks or mail. Search the log for "a metric could not be read", and check the load of the database.
      - alert: RotundaUnavailable
        expr: sum(rate(rotunda_graphql_operations_total{job="rotunda", code="UNAVAILABLE"}[1m])) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Operations fail because the database is unavailable or overloaded. Check PostgreSQL, its disk and its load.
      - alert: RotundaUnexpectedErrors
        expr: sum(increase(rotunda_graphql_operations_total{job="rotunda", code="INTERNAL_SERVER_ERROR"}[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: An operation failed unexpectedly. Search the log for "errorId".
      - alert: RotundaSlowMutations
        expr: histogram_quantile(0.5, sum by (le) (rate(rotunda_graphql_operation_duration_seconds_bucket{job="rotunda", type="mutation"}[5m]))) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Half of all mutations, which include votes, take more than a second. Check the load of PostgreSQL and of the nodes.
      - alert: RotundaEventsLate
        expr: histogram_quantile(0.9, sum by (instance, audience, le) (rate(rotunda_live_delay_seconds_bucket{job="rotunda"}[2m]))) > 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: On {{ $labels.instance }}, a tenth of the events for {{ $labels.audience }} are more than a second late. Add a node.
      - alert: RotundaAuditTrailBehind
        expr: rotunda_trail_lag_seconds{job="rotunda"} > 60
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Events have waited more than a minute for their entry in the audit trail. Search the log for "chaining failed".
      - alert: RotundaManyFailedSignIns
        expr: sum(increase(rotunda_failed_sign_ins_total{job="rotunda"}[10m])) > 300
        labels: { severity: warning }
        annotations:
          summary: More than 300 sign-ins failed in ten minutes. Search the log for "sign-in failed".
      - alert: RotundaMailPaused
        expr: max(rotunda_mail_pause_seconds{job="rotunda"}) > 600
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The mail server has taken no mail for ten minutes. Search the log for "the queue is paused".
      - alert: RotundaMailFailing
        expr: max(rotunda_mails_unanswered{job="rotunda"}) > 0 or max(rotunda_mails_rejected{job="rotunda"}) >= 5
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Mails have failed for half an hour, and none was accepted. Ask the secretariat for the mail server's replies, and search the log for "the mail server cannot be used".
      - alert: RotundaWebhooksFailing
        expr: max(rotunda_webhooks_failing{job="rotunda"}) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: A webhook has failed for half an hour. Ask the secretariat to read its deliveries, and to have the receiver repaired or delete the webhook.
