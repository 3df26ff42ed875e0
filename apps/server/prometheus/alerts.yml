# Prometheus alert rules for Vivarium. Add this file to rule_files in prometheus.yml.
# VivariumDown expects a scrape job whose name contains "vivarium".
groups:
  - name: vivarium-ensembles
    rules:
      - alert: ZooKeeperQuorumLost
        expr: vivarium_quorum == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ or $labels.ensemble $labels.instance }} does not have a working quorum. See the Health page.'

      # Symptoms are left out, so that the alert names the cause, and so is a lost quorum, which has the rule above.
      # A finding that a maintenance window covers has muted="true", and does not count for vivarium_healthy.
      - alert: ZooKeeperCriticalFinding
        expr: |
          vivarium_finding{level="now", muted="false"}
          unless ignoring (level, muted, cause) vivarium_symptom
          unless (vivarium_finding{rule="no-leader"} and ignoring (rule, level, subject, muted) vivarium_quorum == 0)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ or $labels.ensemble $labels.instance }} has the critical finding {{ $labels.rule }}. See the Health page.'

      - alert: ZooKeeperUnhealthy
        expr: vivarium_healthy == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ or $labels.ensemble $labels.instance }} has a warning or a critical finding. See the Health page.'

  - name: vivarium-server
    rules:
      # The first part finds a single ensemble without a verdict. The second applies when no ensemble is reported at all.
      - alert: VivariumHealthUnknown
        expr: |
          (max without (state) (vivarium_ensemble_startup{state!="failed"}) == 1 unless vivarium_healthy)
          or on () absent(vivarium_healthy)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Vivarium has not reported the health of {{ or $labels.ensemble $labels.instance "any ensemble" }} for 10 minutes.'

      - alert: VivariumMonitoringFailed
        expr: vivarium_ensemble_startup{state="failed"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'Vivarium could not start monitoring {{ $labels.ensemble }}. See its log.'

      - alert: VivariumConfigInvalid
        expr: vivarium_config_ok == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is using its previous settings because its file is invalid. Run vivarium check.'

      # Service discovery removes the up series of a deleted pod. With several servers, add an absent() rule for each.
      - alert: VivariumDown
        expr: up{job=~".*vivarium.*"} == 0 or absent(up{job=~".*vivarium.*"})
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ with $labels.instance }}Prometheus cannot scrape Vivarium at {{ . }}.{{ else }}Prometheus has no target in a job whose name contains "vivarium".{{ end }}'
