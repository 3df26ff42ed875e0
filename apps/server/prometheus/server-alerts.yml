# The rules of alerts.yml that monitor Vivarium itself. Use this file instead of that one if Vivarium sends its own alerts.
# VivariumDown expects a scrape job whose name contains "vivarium".
groups:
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
