---
# Alerting rules for the metrics of Systole. Each node reports the whole cluster,
# so give all nodes of a cluster the same label "job".
groups:
  - name: systole
    rules:
      - alert: SystoleServiceDown
        expr: >-
          max by (job, subject, runbook)
          (systole_problem{kind="down", severity="critical"}) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.subject }} is down"
          description: "Run: systole why {{ $labels.subject }}"
          runbook_url: "{{ $labels.runbook }}"
      # The metric is absent while the cluster is busy, so its last value counts.
      - alert: SystoleCannotFailOver
        expr: >-
          min by (job, resource)
          (last_over_time(systole_failover_possible[5m])) == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.resource }} cannot fail over"
          description: "The section Failover of 'systole status' has the reason."
      - alert: SystoleSilent
        expr: ha_cluster_scrape_success{collector="pacemaker"} == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot read the state of its cluster"
