// Builds apps/server/prometheus/grafana-dashboard.json. It uses the classic dashboard model, which every current
// release of Grafana imports.

import * as common from '@grafana/grafana-foundation-sdk/common';
import * as dashboard from '@grafana/grafana-foundation-sdk/dashboard';
import * as prometheus from '@grafana/grafana-foundation-sdk/prometheus';
import * as table from '@grafana/grafana-foundation-sdk/table';
import * as timeseries from '@grafana/grafana-foundation-sdk/timeseries';

interface Chart {
  readonly title: string;
  readonly unit: string;
  readonly expr: string;
  /** Set if the query has one series for each ensemble instead of each member. */
  readonly isShared?: true;
}

const DATA_SOURCE: common.DataSourceRef = { type: 'prometheus', uid: '$datasource' };
/** Vivarium polls the members less often than Prometheus scrapes it. This step makes a rate cover two minutes. */
const MIN_STEP = '30s';
const UNKNOWN = -1;

const select = (name: string): string => `vivarium_${name}{ensemble=~"$ensemble"}`;
const rate = (name: string): string => `rate(${select(name)}[$__rate_interval])`;
const highest = (expr: string): string => `max by (ensemble) (${expr})`;
const ofEnsemble = (title: string, unit: string, expr: string): Chart => ({
  title,
  unit,
  expr: highest(expr),
  isShared: true,
});
const ofMembers = (title: string, unit: string, expr: string): Chart => ({ title, unit, expr });
const increase = (name: string): string => `increase(${select(name)}[$__rate_interval])`;

const ROWS: Readonly<Record<string, readonly Chart[]>> = {
  Incidents: [
    ofMembers('Members responding', 'bool_yes_no', select('member_up')),
    ofEnsemble('Write downtime', 's', increase('write_downtime_seconds_total')),
    ofEnsemble('Expired sessions', 'short', increase('expired_sessions_total')),
  ],
  Load: [
    ofMembers('Requests per second', 'reqps', rate('member_received_packets_total')),
    ofEnsemble('Writes per second', 'wps', rate('member_writes_total')),
    ofMembers('Connections', 'short', select('member_connections')),
  ],
  Speed: [
    ofMembers(
      'Average request latency',
      's',
      `${rate('member_request_seconds_total')} / ${rate('member_requests_total')}`,
    ),
    ofMembers(
      'Average disk sync (fsync) time',
      's',
      `${rate('member_fsync_seconds_total')} / ${rate('member_fsyncs_total')}`,
    ),
    ofMembers('Outstanding requests', 'short', select('member_outstanding_requests')),
    ofMembers('Transactions behind the leader', 'short', select('member_lag_txns')),
    ofMembers('Response time', 's', select('member_response_seconds')),
    ofMembers(
      'Open files, as a share of the limit',
      'percentunit',
      `${select('member_open_files')} / ${select('member_max_open_files')}`,
    ),
  ],
  Size: [
    ofEnsemble('Znodes', 'short', select('member_znodes')),
    ofEnsemble('Data size', 'bytes', select('member_data_bytes')),
    ofEnsemble('Sessions', 'short', select('member_sessions')),
    ofEnsemble('Ephemeral znodes', 'short', select('member_ephemeral_znodes')),
    ofMembers('Watches', 'short', select('member_watches')),
  ],
};

function createQuery(refId: string, expr: string): prometheus.DataqueryBuilder {
  return new prometheus.DataqueryBuilder().refId(refId).datasource(DATA_SOURCE).expr(expr);
}

/** Returns the table with one row for each ensemble, including one that Vivarium cannot see. */
function createSummary(): table.PanelBuilder {
  const column = (refId: string, expr: string): prometheus.DataqueryBuilder =>
    createQuery(refId, expr).instant().format(prometheus.PromQueryFormat.Table);
  const states = {
    1: { text: 'Serving', color: 'green' },
    0: { text: 'Not serving', color: 'red' },
    [UNKNOWN]: { text: 'Unknown', color: 'text' },
  };
  const isServing = `${highest(select('quorum'))} or ${UNKNOWN} * ${highest(select('ensemble_startup'))}`;
  // A leader that is cut off from its followers keeps its mode for a while.
  const leader = `max by (ensemble, name) (${select('member_leader')} == 1) and on (ensemble) ${select('quorum')} == 1`;
  const names = { ensemble: 'Ensemble', 'Value #A': 'State', name: 'Leader', 'Value #C': 'Last failover' };
  return new table.PanelBuilder()
    .title('Ensembles')
    .datasource(DATA_SOURCE)
    .span(24)
    .height(8)
    .withTarget(column('A', isServing))
    .withTarget(column('B', leader))
    .withTarget(column('C', `1000 * ${highest(select('last_failover_timestamp_seconds'))}`))
    .withTransformation({ id: 'merge', options: {} })
    .withTransformation({
      id: 'organize',
      options: {
        excludeByName: { Time: true, 'Value #B': true },
        indexByName: Object.fromEntries(Object.keys(names).map((name, index) => [name, index])),
        renameByName: names,
      },
    })
    .sortBy([new common.TableSortByFieldStateBuilder().displayName('State')])
    .overrideByName('State', [
      { id: 'mappings', value: [{ type: dashboard.MappingType.ValueToText, options: states }] },
      { id: 'custom.cellOptions', value: { type: common.TableCellDisplayMode.ColorText } },
    ])
    .overrideByName('Last failover', [
      { id: 'unit', value: 'dateTimeFromNow' },
      { id: 'noValue', value: 'None recorded' },
    ]);
}

function createChart({ title, unit, expr, isShared }: Chart): timeseries.PanelBuilder {
  const legend = isShared ? '{{ensemble}}' : '{{ensemble}} {{name}}';
  return new timeseries.PanelBuilder()
    .title(title)
    .datasource(DATA_SOURCE)
    .span(8)
    .height(7)
    .unit(unit)
    .min(0)
    .legend(new common.VizLegendOptionsBuilder().showLegend(true))
    .withTarget(createQuery('A', expr).range().interval(MIN_STEP).legendFormat(legend));
}

export function buildGrafanaDashboard(): dashboard.Dashboard {
  const builder = new dashboard.DashboardBuilder('ZooKeeper (Vivarium)')
    .uid('vivarium')
    .tags(['zookeeper', 'vivarium'])
    .refresh('30s')
    .time({ from: 'now-6h', to: 'now' })
    .tooltip(dashboard.DashboardCursorSync.Crosshair)
    .withVariable(
      new dashboard.DatasourceVariableBuilder('datasource').label('Data source').type('prometheus'),
    )
    .withVariable(
      new dashboard.QueryVariableBuilder('ensemble')
        .label('Ensemble')
        .datasource(DATA_SOURCE)
        .query('label_values(vivarium_ensemble_startup, ensemble)')
        .refresh(dashboard.VariableRefresh.OnTimeRangeChanged)
        .sort(dashboard.VariableSort.AlphabeticalAsc)
        .multi(true)
        .includeAll(true)
        .allValue('.*')
        .current({ text: 'All', value: '$__all' }),
    )
    .withPanel(createSummary());
  for (const [title, charts] of Object.entries(ROWS)) {
    builder.withRow(new dashboard.RowBuilder(title));
    for (const chart of charts) builder.withPanel(createChart(chart));
  }
  return builder.build();
}
