# Each alert has a case in which it fires, and a similar one in which it must not.
rule_files:
  - alerts.yml

tests:
  - name: PerennialServiceDown fires
    interval: 1m
    input_series:
      - series: 'up{job="perennial-console", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-intake", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-notification", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-reporting", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-copy-worker", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-worker", instance="a"}'
        values: "0x60"
    alert_rule_test:
      - alertname: PerennialServiceDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical, job: perennial-worker }
            exp_annotations:
              summary: "No replica of perennial-worker responds."
              runbook: docs/operate/observability.md#perennialservicedown
  - name: PerennialServiceDown fires without a target
    interval: 1m
    input_series:
      - series: 'up{job="perennial-console", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-intake", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-notification", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-reporting", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-copy-worker", instance="a"}'
        values: "1x60"
    alert_rule_test:
      - alertname: PerennialServiceDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical, job: perennial-worker }
            exp_annotations:
              summary: "No replica of perennial-worker responds."
              runbook: docs/operate/observability.md#perennialservicedown
  - name: PerennialServiceDown stays quiet
    interval: 1m
    input_series:
      - series: 'up{job="perennial-console", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-intake", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-notification", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-reporting", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-worker", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-copy-worker", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-worker", instance="b"}'
        values: "0x60"
    alert_rule_test:
      - alertname: PerennialServiceDown
        eval_time: 5m
        exp_alerts: []

  - name: PerennialReplicaDown fires
    interval: 1m
    input_series:
      - series: 'up{job="perennial-console", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-intake", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-notification", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-reporting", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-worker", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-copy-worker", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-worker", instance="b"}'
        values: "0x60"
    alert_rule_test:
      - alertname: PerennialReplicaDown
        eval_time: 7m
        exp_alerts:
          - exp_labels: { severity: warning, job: perennial-worker, instance: b }
            exp_annotations:
              summary: "Replica b of perennial-worker does not respond."
              runbook: docs/operate/observability.md#perennialreplicadown
  - name: PerennialReplicaDown stays quiet
    interval: 1m
    input_series:
      - series: 'up{job="perennial-console", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-intake", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-notification", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-reporting", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-worker", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-copy-worker", instance="a"}'
        values: "1x60"
      - series: 'up{job="perennial-worker", instance="b"}'
        values: "1 0 0 1x57"
    alert_rule_test:
      - alertname: PerennialReplicaDown
        eval_time: 7m
        exp_alerts: []

  - name: PerennialDependencyDown fires
    interval: 1m
    input_series:
      - series: 'dependency_up{job="perennial-intake", dependency="store"}'
        values: "0x60"
    alert_rule_test:
      - alertname: PerennialDependencyDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical, job: perennial-intake, dependency: store }
            exp_annotations:
              summary: 'The check "store" of perennial-intake fails.'
              runbook: docs/operate/observability.md#perennialdependencydown
  - name: PerennialDependencyDown stays quiet
    interval: 1m
    input_series:
      - series: 'dependency_up{job="perennial-intake", dependency="store"}'
        values: "1 1 1 1 0 1x55"
    alert_rule_test:
      - alertname: PerennialDependencyDown
        eval_time: 5m
        exp_alerts: []

  - name: PerennialDeskStalled fires
    interval: 1m
    input_series:
      - series: 'component_idle_seconds{job="perennial-notification", component="worker"}'
        values: "0+60x60"
    alert_rule_test:
      - alertname: PerennialDeskStalled
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical, component: worker }
            exp_annotations:
              summary: "The worker has done no work for over 90 s."
              runbook: docs/operate/observability.md#perennialdeskstalled
  - name: PerennialDeskStalled stays quiet
    interval: 1m
    input_series:
      - series: 'component_idle_seconds{job="perennial-notification", component="worker"}'
        values: "20x60"
    alert_rule_test:
      - alertname: PerennialDeskStalled
        eval_time: 5m
        exp_alerts: []

  - name: PerennialTimersLate fires
    interval: 1m
    input_series:
      - series: 'timer_lateness_seconds_bucket{job="perennial-worker", le="1"}'
        values: "0+50x60"
      - series: 'timer_lateness_seconds_bucket{job="perennial-worker", le="10"}'
        values: "0+100x60"
      - series: 'timer_lateness_seconds_bucket{job="perennial-worker", le="+Inf"}'
        values: "0+100x60"
    alert_rule_test:
      - alertname: PerennialTimersLate
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "Timers fire more than 5 s late."
              runbook: docs/operate/observability.md#perennialtimerslate
  - name: PerennialTimersLate stays quiet
    interval: 1m
    input_series:
      - series: 'timer_lateness_seconds_bucket{job="perennial-worker", le="1"}'
        values: "0+100x60"
      - series: 'timer_lateness_seconds_bucket{job="perennial-worker", le="10"}'
        values: "0+100x60"
      - series: 'timer_lateness_seconds_bucket{job="perennial-worker", le="+Inf"}'
        values: "0+100x60"
    alert_rule_test:
      - alertname: PerennialTimersLate
        eval_time: 15m
        exp_alerts: []

  - name: PerennialWorkersBehind fires
    interval: 1m
    input_series:
      - series: 'temporal_workflow_task_schedule_to_start_latency_seconds_bucket{job="perennial-worker", le="1"}'
        values: "0+50x60"
      - series: 'temporal_workflow_task_schedule_to_start_latency_seconds_bucket{job="perennial-worker", le="10"}'
        values: "0+100x60"
      - series: 'temporal_workflow_task_schedule_to_start_latency_seconds_bucket{job="perennial-worker", le="+Inf"}'
        values: "0+100x60"
    alert_rule_test:
      - alertname: PerennialWorkersBehind
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "Workflow tasks wait more than 2 s for a worker."
              runbook: docs/operate/observability.md#perennialworkersbehind
  - name: PerennialWorkersBehind stays quiet
    interval: 1m
    input_series:
      - series: 'temporal_workflow_task_schedule_to_start_latency_seconds_bucket{job="perennial-worker", le="1"}'
        values: "0+100x60"
      - series: 'temporal_workflow_task_schedule_to_start_latency_seconds_bucket{job="perennial-worker", le="10"}'
        values: "0+100x60"
      - series: 'temporal_workflow_task_schedule_to_start_latency_seconds_bucket{job="perennial-worker", le="+Inf"}'
        values: "0+100x60"
    alert_rule_test:
      - alertname: PerennialWorkersBehind
        eval_time: 15m
        exp_alerts: []

  - name: PerennialWorkflowTasksStuck fires
    interval: 1m
    input_series:
      - series: 'temporal_workflow_task_execution_failed_total{job="perennial-worker", workflow_type="ticket"}'
        values: "1 2x9 3x9 4x9 5x9"
    alert_rule_test:
      - alertname: PerennialWorkflowTasksStuck
        eval_time: 25m
        exp_alerts:
          - exp_labels: { severity: critical, workflow_type: ticket }
            exp_annotations:
              summary: "Tasks of ticket workflows keep failing."
              runbook: docs/operate/observability.md#perennialworkflowtasksstuck
  - name: PerennialWorkflowTasksStuck stays quiet
    interval: 1m
    input_series:
      - series: 'temporal_workflow_task_execution_failed_total{job="perennial-worker", workflow_type="ticket"}'
        values: "1x9 2x50"
    alert_rule_test:
      - alertname: PerennialWorkflowTasksStuck
        eval_time: 25m
        exp_alerts: []

  - name: PerennialPayloadKeyMissing fires
    interval: 1m
    input_series:
      - series: 'payload_keys_missing_total{job="perennial-worker"}'
        values: "0 0 1x58"
    alert_rule_test:
      - alertname: PerennialPayloadKeyMissing
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "A worker cannot decrypt a payload."
              runbook: docs/operate/observability.md#perennialpayloadkeymissing
  - name: PerennialPayloadKeyMissing stays quiet
    interval: 1m
    input_series:
      - series: 'payload_keys_missing_total{job="perennial-worker"}'
        values: "0x60"
    alert_rule_test:
      - alertname: PerennialPayloadKeyMissing
        eval_time: 5m
        exp_alerts: []

  - name: PerennialStartBacklog fires
    interval: 1m
    input_series:
      - series: 'start_outbox_oldest_age_ms{job="perennial-intake"}'
        values: "0+60000x60"
    alert_rule_test:
      - alertname: PerennialStartBacklog
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "Accepted records have waited over a minute for their workflow."
              runbook: docs/operate/observability.md#perennialstartbacklog
  - name: PerennialStartBacklog stays quiet
    interval: 1m
    input_series:
      - series: 'start_outbox_oldest_age_ms{job="perennial-intake"}'
        values: "250x60"
    alert_rule_test:
      - alertname: PerennialStartBacklog
        eval_time: 5m
        exp_alerts: []

  - name: PerennialStartsParked fires
    interval: 1m
    input_series:
      - series: 'start_outbox_parked{job="perennial-intake"}'
        values: "1x60"
    alert_rule_test:
      - alertname: PerennialStartsParked
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "A workflow start was given up after 10 attempts."
              runbook: docs/operate/observability.md#perennialstartsparked
  - name: PerennialStartsParked stays quiet
    interval: 1m
    input_series:
      - series: 'start_outbox_parked{job="perennial-intake"}'
        values: "0x60"
    alert_rule_test:
      - alertname: PerennialStartsParked
        eval_time: 5m
        exp_alerts: []

  - name: PerennialPeriodicTaskFailing fires
    interval: 1m
    input_series:
      - series: 'periodic_tasks_failing{job="perennial-notification"}'
        values: "1x60"
    alert_rule_test:
      - alertname: PerennialPeriodicTaskFailing
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "A periodic task has failed and has not recovered for 10 minutes."
              runbook: docs/operate/observability.md#perennialperiodictaskfailing
  - name: PerennialPeriodicTaskFailing stays quiet
    interval: 1m
    input_series:
      - series: 'periodic_tasks_failing{job="perennial-notification"}'
        values: "0x60"
    alert_rule_test:
      - alertname: PerennialPeriodicTaskFailing
        eval_time: 15m
        exp_alerts: []

  - name: PerennialNotificationBacklog fires
    interval: 1m
    input_series:
      - series: 'notification_backlog_age_seconds{job="perennial-notification", queue="deliveries"}'
        values: "300x60"
    alert_rule_test:
      - alertname: PerennialNotificationBacklog
        eval_time: 7m
        exp_alerts:
          - exp_labels: { severity: warning, queue: deliveries }
            exp_annotations:
              summary: "Due deliveries have waited over 2 minutes."
              runbook: docs/operate/observability.md#perennialnotificationbacklog
  - name: PerennialNotificationBacklog stays quiet
    interval: 1m
    input_series:
      - series: 'notification_backlog_age_seconds{job="perennial-notification", queue="deliveries"}'
        values: "300 300 0x58"
    alert_rule_test:
      - alertname: PerennialNotificationBacklog
        eval_time: 7m
        exp_alerts: []

  - name: PerennialDeliveriesFailing fires
    interval: 1m
    input_series:
      - series: 'deliveries_total{job="perennial-notification", channel="email", outcome="failed"}'
        values: "0+9x60"
      - series: 'deliveries_total{job="perennial-notification", channel="email", outcome="sent"}'
        values: "0+1x60"
    alert_rule_test:
      - alertname: PerennialDeliveriesFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning, channel: email }
            exp_annotations:
              summary: "Most attempts to deliver by email fail."
              runbook: docs/operate/observability.md#perennialdeliveriesfailing
  - name: PerennialDeliveriesFailing stays quiet
    interval: 1m
    input_series:
      - series: 'deliveries_total{job="perennial-notification", channel="email", outcome="failed"}'
        values: "0+1x60"
      - series: 'deliveries_total{job="perennial-notification", channel="email", outcome="sent"}'
        values: "0+9x60"
    alert_rule_test:
      - alertname: PerennialDeliveriesFailing
        eval_time: 20m
        exp_alerts: []

  - name: PerennialNewDeadLetters fires
    interval: 1m
    input_series:
      - series: 'notification_dead_letters{job="perennial-notification", queue="deliveries"}'
        values: "3x30 4x30"
    alert_rule_test:
      - alertname: PerennialNewDeadLetters
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, queue: deliveries }
            exp_annotations:
              summary: "Some deliveries were given up in the last 30 minutes."
              runbook: docs/operate/observability.md#perennialnewdeadletters
  - name: PerennialNewDeadLetters stays quiet
    interval: 1m
    input_series:
      - series: 'notification_dead_letters{job="perennial-notification", queue="deliveries"}'
        values: "3x60"
    alert_rule_test:
      - alertname: PerennialNewDeadLetters
        eval_time: 40m
        exp_alerts: []

  - name: PerennialSealLag fires
    interval: 1m
    input_series:
      - series: 'audit_seal_lag_ms{job="perennial-intake"}'
        values: "0+60000x60"
    alert_rule_test:
      - alertname: PerennialSealLag
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "Audit events have waited over a minute to be sealed."
              runbook: docs/operate/observability.md#perennialseallag
  - name: PerennialSealLag stays quiet
    interval: 1m
    input_series:
      - series: 'audit_seal_lag_ms{job="perennial-intake"}'
        values: "800x60"
    alert_rule_test:
      - alertname: PerennialSealLag
        eval_time: 10m
        exp_alerts: []

  - name: PerennialHttpErrors fires
    interval: 1m
    input_series:
      - series: 'http_request_duration_seconds_count{job="perennial-intake", route="/v1/tickets", status="500"}'
        values: "0+10x60"
      - series: 'http_request_duration_seconds_count{job="perennial-intake", route="/v1/tickets", status="201"}'
        values: "0+90x60"
    alert_rule_test:
      - alertname: PerennialHttpErrors
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: warning, job: perennial-intake }
            exp_annotations:
              summary: "Over 5 % of the requests to perennial-intake fail."
              runbook: docs/operate/observability.md#perennialhttperrors
  - name: PerennialHttpErrors stays quiet
    interval: 1m
    input_series:
      - series: 'http_request_duration_seconds_count{job="perennial-intake", route="/readyz", status="503"}'
        values: "0+10x60"
      - series: 'http_request_duration_seconds_count{job="perennial-intake", route="/v1/tickets", status="422"}'
        values: "0+10x60"
      - series: 'http_request_duration_seconds_count{job="perennial-intake", route="/v1/tickets", status="201"}'
        values: "0+90x60"
    alert_rule_test:
      - alertname: PerennialHttpErrors
        eval_time: 10m
        exp_alerts: []

  - name: PerennialWatchdog fires
    interval: 1m
    input_series: []
    alert_rule_test:
      - alertname: PerennialWatchdog
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: none }
            exp_annotations:
              summary: "Always fires, to show that alerts are delivered."
              runbook: docs/operate/observability.md#perennialwatchdog
