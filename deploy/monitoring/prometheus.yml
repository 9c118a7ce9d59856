# Scrapes `perennial serve all` on this machine. List every replica as a target, and keep the job names.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]

scrape_configs:
  - job_name: perennial-console
    static_configs:
      - targets: ["127.0.0.1:4000"]
  - job_name: perennial-intake
    static_configs:
      - targets: ["127.0.0.1:4100"]
  - job_name: perennial-notification
    static_configs:
      - targets: ["127.0.0.1:4200"]
  - job_name: perennial-reporting
    static_configs:
      - targets: ["127.0.0.1:4300"]
  - job_name: perennial-worker
    static_configs:
      - targets: ["127.0.0.1:4400"]
  - job_name: perennial-copy-worker
    static_configs:
      - targets: ["127.0.0.1:4401"]
