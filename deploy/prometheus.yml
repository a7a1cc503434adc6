# Prometheus beside Usher on the same machine: scrapes it and evaluates the alert rules.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: usher
    authorization:
      credentials_file: usher-token  # beside this file; it holds USHER_OPERATOR_TOKEN
    static_configs:
      - targets: ["127.0.0.1:3000"]
