# Run with: promtool test rules alerts.test.yml
# The series have the names and labels that the metrics port of `vivarium serve` reports.
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: no alert is pending or firing for a healthy ensemble, even with advice or a muted finding
    interval: 1m
    input_series:
      - series: 'up{job="vivarium", instance="vivarium:9180"}'
        values: 1x30
      - series: 'vivarium_config_ok{job="vivarium", instance="vivarium:9180"}'
        values: 1x30
      - series: 'vivarium_ensemble_startup{job="vivarium", instance="vivarium:9180", ensemble="prod", state="starting"}'
        values: 0x30
      - series: 'vivarium_ensemble_startup{job="vivarium", instance="vivarium:9180", ensemble="prod", state="running"}'
        values: 1x30
      - series: 'vivarium_ensemble_startup{job="vivarium", instance="vivarium:9180", ensemble="prod", state="failed"}'
        values: 0x30
      - series: 'vivarium_quorum{job="vivarium", instance="vivarium:9180", ensemble="prod"}'
        values: 1x30
      - series: 'vivarium_healthy{job="vivarium", instance="vivarium:9180", ensemble="prod"}'
        values: 1x30
      - series: 'vivarium_finding{job="vivarium", instance="vivarium:9180", ensemble="prod", rule="no-purge", level="advice", subject="zk1:2181", muted="false"}'
        values: 1x30
      - series: 'vivarium_finding{job="vivarium", instance="vivarium:9180", ensemble="prod", rule="outstanding", level="now", subject="zk1:2181", muted="true"}'
        values: 1x30
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS[1h])', eval_time: 30m, exp_samples: [] }

  - name: a lost quorum fires, but a short election does not
    interval: 1m
    input_series:
      - series: 'vivarium_quorum{job="vivarium", instance="vivarium:9180", ensemble="prod"}'
        values: 1 0 1 0 0 1
    alert_rule_test:
      - eval_time: 1m
        alertname: ZooKeeperQuorumLost
        exp_alerts: []
      - eval_time: 4m
        alertname: ZooKeeperQuorumLost
        exp_alerts:
          - exp_labels: { job: vivarium, instance: 'vivarium:9180', ensemble: prod, severity: critical }
            exp_annotations:
              summary: prod does not have a working quorum. See the Health page.
      - eval_time: 5m
        alertname: ZooKeeperQuorumLost
        exp_alerts: []

  - name: a maintenance window holds back its member's outage until it ends, and a lost quorum fires once
    interval: 1m
    input_series:
      - series: 'vivarium_quorum{job="vivarium", instance="vivarium:9180", ensemble="prod"}'
        values: 1 1 0 0 0 1 1 1 1 1 1
      - series: 'vivarium_finding{job="vivarium", instance="vivarium:9180", ensemble="prod", rule="no-leader", level="now", subject="zk1,zk2,zk3", muted="false"}'
        values: _ _ 1 1 1 stale
      - series: 'vivarium_finding{job="vivarium", instance="vivarium:9180", ensemble="prod", rule="member-silent", level="now", subject="zk1", muted="true"}'
        values: 1x7 stale
      - series: 'vivarium_finding{job="vivarium", instance="vivarium:9180", ensemble="prod", rule="member-silent", level="now", subject="zk1", muted="false"}'
        values: _x8 1 1 1
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertname=~"ZooKeeper.*"})
        eval_time: 4m
        exp_samples: [{ labels: '{alertname="ZooKeeperQuorumLost"}', value: 1 }]
      - { expr: 'ALERTS{alertname=~"ZooKeeper.*"}', eval_time: 7m, exp_samples: [] }
      - expr: count by (alertname, subject) (ALERTS{alertname=~"ZooKeeper.*", alertstate="firing"})
        eval_time: 9m
        exp_samples: [{ labels: '{alertname="ZooKeeperCriticalFinding", subject="zk1"}', value: 1 }]

  - name: an unreachable ensemble fires for the cause and not for its symptom
    interval: 1m
    input_series:
      - series: 'vivarium_healthy{job="vivarium", instance="vivarium:9180", ensemble="prod"}'
        values: 0x10
      - series: 'vivarium_finding{job="vivarium", instance="vivarium:9180", ensemble="prod", rule="not-observed", level="now", subject="zk1:2181", muted="false"}'
        values: 1x10
      - series: 'vivarium_finding{job="vivarium", instance="vivarium:9180", ensemble="prod", rule="member-silent", level="now", subject="zk1:2181", muted="false"}'
        values: 1x10
      - series: 'vivarium_symptom{job="vivarium", instance="vivarium:9180", ensemble="prod", rule="member-silent", subject="zk1:2181", cause="not-observed"}'
        values: 1x10
    alert_rule_test:
      - eval_time: 0m
        alertname: ZooKeeperCriticalFinding
        exp_alerts: []
      - eval_time: 1m
        alertname: ZooKeeperCriticalFinding
        exp_alerts:
          - exp_labels: { job: vivarium, instance: 'vivarium:9180', ensemble: prod, severity: critical,
                rule: not-observed, level: now, subject: 'zk1:2181', muted: 'false' }
            exp_annotations:
              summary: prod has the critical finding not-observed. See the Health page.
      - eval_time: 4m
        alertname: ZooKeeperUnhealthy
        exp_alerts: []
      - eval_time: 5m
        alertname: ZooKeeperUnhealthy
        exp_alerts:
          - exp_labels: { job: vivarium, instance: 'vivarium:9180', ensemble: prod, severity: warning }
            exp_annotations:
              summary: prod has a warning or a critical finding. See the Health page.

  - name: vivarium_healthy is absent for 10 minutes for one of two ensembles
    interval: 1m
    input_series:
      - series: 'vivarium_ensemble_startup{job="vivarium", instance="vivarium:9180", ensemble="prod", state="running"}'
        values: 1x20
      - series: 'vivarium_ensemble_startup{job="vivarium", instance="vivarium:9180", ensemble="staging", state="running"}'
        values: 1x20
      - series: 'vivarium_healthy{job="vivarium", instance="vivarium:9180", ensemble="prod"}'
        values: 1 stale
      - series: 'vivarium_healthy{job="vivarium", instance="vivarium:9180", ensemble="staging"}'
        values: 1x20
    alert_rule_test:
      - eval_time: 10m
        alertname: VivariumHealthUnknown
        exp_alerts: []
      - eval_time: 11m
        alertname: VivariumHealthUnknown
        exp_alerts:
          - exp_labels: { job: vivarium, instance: 'vivarium:9180', ensemble: prod, severity: warning }
            exp_annotations:
              summary: Vivarium has not reported the health of prod for 10 minutes.

  - name: vivarium_healthy is absent for 10 minutes because the server is down
    interval: 1m
    input_series:
      - series: 'up{job="vivarium", instance="vivarium:9180"}'
        values: 1 0x20
      - series: 'vivarium_ensemble_startup{job="vivarium", instance="vivarium:9180", ensemble="prod", state="running"}'
        values: 1 stale
      - series: 'vivarium_healthy{job="vivarium", instance="vivarium:9180", ensemble="prod"}'
        values: 1 stale
    alert_rule_test:
      - eval_time: 5m
        alertname: VivariumDown
        exp_alerts: []
      - eval_time: 6m
        alertname: VivariumDown
        exp_alerts:
          - exp_labels: { job: vivarium, instance: 'vivarium:9180', severity: critical }
            exp_annotations:
              summary: Prometheus cannot scrape Vivarium at vivarium:9180.
      - eval_time: 10m
        alertname: VivariumHealthUnknown
        exp_alerts: []
      - eval_time: 11m
        alertname: VivariumHealthUnknown
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Vivarium has not reported the health of any ensemble for 10 minutes.

  - name: the target disappears because its pod was deleted
    interval: 1m
    input_series:
      - series: 'up{job="vivarium", instance="vivarium:9180"}'
        values: 1 stale
    alert_rule_test:
      - eval_time: 5m
        alertname: VivariumDown
        exp_alerts: []
      - eval_time: 6m
        alertname: VivariumDown
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Prometheus has no target in a job whose name contains "vivarium".

  - name: monitoring fails to start
    interval: 1m
    input_series:
      - series: 'vivarium_ensemble_startup{job="vivarium", instance="vivarium:9180", ensemble="prod", state="failed"}'
        values: 0 1 1
    alert_rule_test:
      - eval_time: 1m
        alertname: VivariumMonitoringFailed
        exp_alerts: []
      - eval_time: 2m
        alertname: VivariumMonitoringFailed
        exp_alerts:
          - exp_labels: { job: vivarium, instance: 'vivarium:9180', ensemble: prod, state: failed, severity: critical }
            exp_annotations:
              summary: Vivarium could not start monitoring prod. See its log.

  - name: the configuration file becomes invalid
    interval: 1m
    input_series:
      - series: 'vivarium_config_ok{job="vivarium", instance="vivarium:9180"}'
        values: 1 0x10
    alert_rule_test:
      - eval_time: 5m
        alertname: VivariumConfigInvalid
        exp_alerts: []
      - eval_time: 6m
        alertname: VivariumConfigInvalid
        exp_alerts:
          - exp_labels: { job: vivarium, instance: 'vivarium:9180', severity: warning }
            exp_annotations:
              summary: vivarium:9180 is using its previous settings because its file is invalid. Run vivarium check.
