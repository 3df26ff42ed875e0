import { parseBackupInterval, parseTimeOfDay } from '@vivarium/config';
import { storeFlags } from '../../flags/backup-flags.ts';
import type { Declaration } from '../../flags/command.ts';
import { CONNECTION_FLAGS } from '../../flags/connection-flags.ts';
import { numberFrom, portFrom, under, wrong } from '../../flags/flag.ts';
import { PAGE_FLAGS } from '../../flags/page-flags.ts';

const STORE = storeFlags('backup-');

/** The flags that describe no single ensemble. */
export const DASHBOARD_FLAGS = under('Dashboard', {
  ...PAGE_FLAGS,
  data: { value: 'DIR', help: 'data directory (default: .vivarium in the working directory)' },
  saved: { help: 'open only the connections saved in the dashboard' },
  'safe-mode': {
    choices: ['open', 'review', 'locked'],
    help: 'least restrictive safe mode the dashboard may use, for all ensembles (default for existing servers: review)',
  },
  protect: {
    value: '/a,/b',
    multiple: true,
    parse: pathList,
    help: 'paths where writes require confirmation, in addition to /zookeeper',
  },
  alerts: {
    value: 'FILE',
    help: 'send alerts as configured in the "alerts:" section of a YAML file (default for existing servers: alerts.yaml in the data directory)',
  },
});

function pathList(text: string): string[] {
  const paths = text.split(',');
  return paths.every((path) => /^\/(?:.*[^/])?$/s.test(path))
    ? paths
    : wrong('must be comma-separated paths that start with / and have no trailing slash');
}

function snapshotCount(text: string): number | 'all' {
  if (text === 'all') return text;
  return /^[0-9]{1,6}$/.test(text) && Number(text) >= 3 ? Number(text) : wrong('must be "all" or at least 3');
}

export const FLAGS = {
  ...DASHBOARD_FLAGS,
  ...under('Backups (docs/guide/backups.md)', {
    'backup-every': { value: '6h', parse: parseBackupInterval, help: 'back up at this interval' },
    'backup-at': {
      value: '02:00',
      parse: parseTimeOfDay,
      help: 'back up daily at this time; accepts a zone, as in "02:00 UTC"',
    },
    'backup-to': STORE.to,
    'backup-s3': STORE.s3,
    'backup-source': STORE.source,
    'backup-keep': STORE.keep,
    'backup-encrypt-to': STORE['encrypt-to'],
    'backup-no-transactions': { help: "do not copy the tap's transactions to --backup-to or --backup-s3" },
  }),
  ...under('Local ensemble', {
    members: { value: '3', parse: numberFrom(1, 9), help: 'number of voting members, 1 to 9' },
    observers: { value: '1', parse: numberFrom(0, 9), help: 'number of nonvoting members' },
    'client-port': {
      value: '2181',
      parse: portFrom(1),
      help: "first member's client port; the others use the following ports (default: free ports starting at 2181)",
    },
    'quorum-port': {
      value: '2888',
      parse: portFrom(1),
      help: 'first port for connections between members, which use two each (default: free ports between 21000 and 31000)',
    },
    set: {
      value: 'KEY=VALUE',
      multiple: true,
      help: 'zoo.cfg setting for all members, such as snapCount=10000; repeatable. A port applies to the first member; the others use the following ports',
    },
    demo: {
      choices: ['small', 'large'],
      help: 'demo size; large adds simulated Kafka, ClickHouse, Solr and HBase trees with about 40,000 znodes',
    },
    json: {
      help: "for tests: once all members are serving, print their addresses, the dashboard's URL and an API token as one line of JSON; opens no saved connection, and runs no demo without --demo",
    },
    'no-demo': { help: 'start without the demo under /demo' },
    'keep-snapshots': {
      value: '3|all',
      parse: snapshotCount,
      help: 'number of snapshots each member keeps, along with later logs; older files are deleted hourly',
    },
  }),
  ...CONNECTION_FLAGS,
} as const;

export const UP: Declaration = {
  group: 'run',
  summary: 'start an ensemble and dashboard, or connect to an existing ensemble',
  usage: ['up [options]'],
  description: `Runs a local ensemble and its dashboard until you press Ctrl+C. With --saved, --connect or --kube,
runs only the dashboard.`,
  flags: FLAGS,
  examples: {
    'Start a local ensemble with a demo': 'up --open',
    'Start an ensemble for a test, on free ports': 'up --json --port 0 --data /tmp/zk-test',
    'Open a dashboard for existing servers': 'up --connect zk1:2181,zk2:2181,zk3:2181',
  },
};
