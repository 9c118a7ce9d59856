# Each `runbook` is a section of the manual. Test with: promtool test rules alerts.test.yml
groups:
  - name: perennial
    rules:
      - alert: PerennialServiceDown
        expr: |
          max by (job) (up{job=~"perennial-.+"}) == 0
          or absent(up{job="perennial-console"})
          or absent(up{job="perennial-intake"})
          or absent(up{job="perennial-notification"})
          or absent(up{job="perennial-reporting"})
          or absent(up{job="perennial-worker"})
          or absent(up{job="perennial-copy-worker"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No replica of {{ $labels.job }} responds."
          runbook: docs/operate/observability.md#perennialservicedown

      - alert: PerennialReplicaDown
        expr: |
          up{job=~"perennial-.+"} == 0 and on (job) max by (job) (up) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Replica {{ $labels.instance }} of {{ $labels.job }} does not respond."
          runbook: docs/operate/observability.md#perennialreplicadown

      - alert: PerennialDependencyDown
        expr: |
          min by (job, dependency) (dependency_up{job=~"perennial-.+"}) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'The check "{{ $labels.dependency }}" of {{ $labels.job }} fails.'
          runbook: docs/operate/observability.md#perennialdependencydown

      - alert: PerennialDeskStalled
        expr: |
          min by (component) (component_idle_seconds{job=~"perennial-.+"}) > 90
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The {{ $labels.component }} has done no work for over 90 s."
          runbook: docs/operate/observability.md#perennialdeskstalled

      - alert: PerennialTimersLate
        expr: |
          histogram_quantile(0.99, sum by (le) (rate(timer_lateness_seconds_bucket{job=~"perennial-.+"}[10m]))) > 5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Timers fire more than 5 s late."
          runbook: docs/operate/observability.md#perennialtimerslate

      - alert: PerennialWorkersBehind
        expr: |
          histogram_quantile(0.95, sum by (le) (rate(temporal_workflow_task_schedule_to_start_latency_seconds_bucket{job=~"perennial-.+"}[5m]))) > 2
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Workflow tasks wait more than 2 s for a worker."
          runbook: docs/operate/observability.md#perennialworkersbehind

      - alert: PerennialWorkflowTasksStuck
        expr: |
          sum by (workflow_type) (increase(temporal_workflow_task_execution_failed_total{job=~"perennial-.+"}[15m])) > 0
        for: 20m
        labels:
          severity: critical
        annotations:
          summary: "Tasks of {{ $labels.workflow_type }} workflows keep failing."
          runbook: docs/operate/observability.md#perennialworkflowtasksstuck

      - alert: PerennialPayloadKeyMissing
        expr: |
          sum(increase(payload_keys_missing_total{job=~"perennial-.+"}[15m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "A worker cannot decrypt a payload."
          runbook: docs/operate/observability.md#perennialpayloadkeymissing

      - alert: PerennialStartBacklog
        expr: |
          max(start_outbox_oldest_age_ms{job=~"perennial-.+"}) > 60000
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Accepted records have waited over a minute for their workflow."
          runbook: docs/operate/observability.md#perennialstartbacklog

      - alert: PerennialStartsParked
        expr: |
          max(start_outbox_parked{job=~"perennial-.+"}) > 0
        labels:
          severity: critical
        annotations:
          summary: "A workflow start was given up after 10 attempts."
          runbook: docs/operate/observability.md#perennialstartsparked

      - alert: PerennialPeriodicTaskFailing
        expr: |
          max(periodic_tasks_failing{job=~"perennial-.+"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A periodic task has failed and has not recovered for 10 minutes."
          runbook: docs/operate/observability.md#perennialperiodictaskfailing

      - alert: PerennialNotificationBacklog
        expr: |
          max by (queue) (notification_backlog_age_seconds{job=~"perennial-.+"}) > 120
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Due {{ $labels.queue }} have waited over 2 minutes."
          runbook: docs/operate/observability.md#perennialnotificationbacklog

      - alert: PerennialDeliveriesFailing
        expr: |
          sum by (channel) (increase(deliveries_total{job=~"perennial-.+", outcome!="sent"}[30m]))
          / sum by (channel) (increase(deliveries_total{job=~"perennial-.+"}[30m])) > 0.5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Most attempts to deliver by {{ $labels.channel }} fail."
          runbook: docs/operate/observability.md#perennialdeliveriesfailing

      - alert: PerennialNewDeadLetters
        expr: |
          max by (queue) (notification_dead_letters{job=~"perennial-.+"})
          > max by (queue) (notification_dead_letters{job=~"perennial-.+"} offset 30m)
        labels:
          severity: warning
        annotations:
          summary: "Some {{ $labels.queue }} were given up in the last 30 minutes."
          runbook: docs/operate/observability.md#perennialnewdeadletters

      - alert: PerennialSealLag
        expr: |
          max(audit_seal_lag_ms{job=~"perennial-.+"}) > 60000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Audit events have waited over a minute to be sealed."
          runbook: docs/operate/observability.md#perennialseallag

      - alert: PerennialHttpErrors
        expr: |
          sum by (job) (rate(http_request_duration_seconds_count{job=~"perennial-.+", route!~"/(healthz|readyz|metrics)", status=~"5.."}[5m]))
          / sum by (job) (rate(http_request_duration_seconds_count{job=~"perennial-.+", route!~"/(healthz|readyz|metrics)"}[5m])) > 0.05
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Over 5 % of the requests to {{ $labels.job }} fail."
          runbook: docs/operate/observability.md#perennialhttperrors

      - alert: PerennialWatchdog
        expr: |
          vector(1)
        labels:
          severity: none
        annotations:
          summary: "Always fires, to show that alerts are delivered."
          runbook: docs/operate/observability.md#perennialwatchdog
