import { expect, it } from 'vitest';
import { APPLICATIONS, type Application, type Names, productOf, secretsOf } from '../src/index.ts';

const ELECTOR = '`ActiveStandbyElectorLock` or `ActiveBreadCrumb`';

/** The signs that each kind's `recognise` checks; completes "Vivarium recognises it by a znode that has …". */
const SIGNS: Readonly<Record<string, string>> = {
  kafka: '`brokers/ids`',
  clickhouse: 'two of `tables`, `task_queue/ddl` and a replicated table below it',
  solr: '`live_nodes`, and `collections` or `clusterstate.json`',
  hbase: '`rs`, and either `hbaseid` or both `splitWAL` and `backup-masters`',
  hdfs: `${ELECTOR} with the data of a NameNode`,
  yarn: `${ELECTOR} with the data of a ResourceManager, or that lies in \`yarn-leader-election\` and has a leader latch`,
  druid: '`internal-discovery`',
  flink:
    '`execution-plans` or `jobgraphs`, and one of `leader`, `leaderlatch`, `jobs` and `checkpoint-counter`',
  pulsar: '`loadbalance`, and `managed-ledgers` or `namespace`',
  bookkeeper: '`available` and `LAYOUT`',
  patroni: "`members`, and `initialize` or `config`, with Patroni's values in them",
  helix: 'at least three of `IDEALSTATES`, `LIVEINSTANCES`, `EXTERNALVIEW` and `CONTROLLER`',
  storm: '`storms` and `nimbuses`',
  dubbo:
    "Dubbo's interfaces or instances below it, or that is named `dubbo` and has `mapping`, `metadata` or `config/dubbo`",
  discovery: "services whose instances are registered in Curator's format, as Spring Cloud does",
  elasticjob: 'jobs as children, each with `config` and `servers`',
  group: 'at least three ephemeral children of different sessions, which are not sequential',
};

const INTRO = `# Application reference

This page lists the applications that Vivarium recognises, what their znodes mean, and which of them hold secrets.
It is generated from the code. [Applications](../guide/applications.md) explains how to use the page, and how to declare your own application.

Paths are relative to the application's root. A name in capitals stands for any one name, \`*\` for any characters, and \`**\` for a znode
and everything below it. The first row that matches applies. The risk is that of deleting the znode: \`harmful\` damages the application,
\`rebuilt\` means that the application creates it again, and \`safe\` marks a leftover.
`;

const CAPITALS: Names = new Proxy({}, { get: (_, name) => String(name).toUpperCase() });
const code = (text: string): string => `\`${text}\``;
const cell = (text: string): string => text.replace(/[|*<]/g, '\\$&');

function sectionOf(application: Application): string {
  const firstPaths = new Map<string, string>();
  const rows = Object.entries(application.znodes).map(([id, { path, risk }]) => {
    const { is = '', ifDeleted = '' } = application.words.en.znodes[id]?.(CAPITALS) ?? {};
    const shown = path === '' ? 'the root' : code(path.replace(/:(\w+)/g, (_, name) => name.toUpperCase()));
    const meaning = `${cell(`It is ${is}`)} | ${risk} | ${cell(ifDeleted)}`;
    const first = firstPaths.get(meaning);
    if (first !== undefined) return `| ${shown} | See ${first}. | ${risk} | |\n`;
    firstPaths.set(meaning, shown);
    return `| ${shown} | ${meaning} |\n`;
  });
  const secrets = [...new Set(secretsOf(application))].map(code).join(', ');
  return `
## ${productOf(application).en}

Vivarium recognises it by a znode that has ${SIGNS[application.kind]}.
${secrets === '' ? 'Vivarium knows of no secrets in its znodes.' : `These paths hold secrets, which \`maskSecrets\` hides: ${secrets}.`}

| Path | Meaning | Risk | If it is deleted |
|---|---|---|---|
${rows.join('')}`;
}

it('says how each application is recognised', () => {
  expect(Object.keys(SIGNS)).toEqual(APPLICATIONS.map(({ kind }) => kind));
});

it('lists the applications in docs/reference/application-reference.md; renew it with --update', async () => {
  await expect(INTRO + APPLICATIONS.map(sectionOf).join('')).toMatchFileSnapshot(
    '../../../docs/reference/application-reference.md',
  );
});
