global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - /etc/prometheus/postrider.rules.yml

scrape_configs:
  - job_name: postrider
    static_configs:
      - targets: ["postrider:9090"]
