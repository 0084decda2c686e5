# Alert rules for Prometheus. They expect that the job of the servers is called "rotunda". See docs/operating/monitoring.md.
groups:
  - name: rotunda
    rules:
      - alert: RotundaDown
        expr: up{job="rotunda"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Prometheus cannot read the metrics of {{ $labels.instance }}.
      - alert: RotundaUnavailable
        expr: sum(rate(rotunda_graphql_operations_total{job="rotunda", code="UNAVAILABLE"}[1m])) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Operations fail because the database is unavailable or overloaded.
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
          summary: Half of all mutations, which include votes, take more than a second.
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
          summary: Events have waited more than a minute for their entry in the audit trail.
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
