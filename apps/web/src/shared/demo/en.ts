import type { Catalogue } from '../i18n/message.ts';
import { createTexts, type TranslateArea } from '../i18n/texts.ts';

/** Returns a suffix such as ` and watches lock-0003`; empty if `text` is missing. */
const after = (word: string, text: string | number | undefined): string =>
  text === undefined || text === '' ? '' : word === '' ? ` ${text}` : ` ${word} ${text}`;

/** Returns a suffix such as ` (lock-0003)`; empty if `text` is missing. */
const aside = (text: string | number | undefined): string =>
  text === undefined || text === '' ? '' : ` (${text})`;

export const en = {
  demo: 'Demo',
  pause: 'Pause demo',
  resume: 'Resume demo',
  start: 'Start the demo',
  menu: 'Demo clients',
  rate: ({ n, max }) => `${n} writes/s (limit: ${max}/s)`,
  paused: 'paused: no writes, sessions stay open',
  idle: 'all demo clients are off',
  about:
    'Vivarium runs these sample clients against its embedded ensemble. Their znodes are under the paths listed here.',
  switchAll: ({ actor }) => `Run ${actor}`,
  switchOne: ({ client }) => `Run ${client}`,
  clients: 'Clients',
  simulated: 'simulated: znodes only, no real processes',
  removing: 'deleting demo znodes',
  trouble: 'cannot write; retrying',
  taken: ({ path }) => `blocked: ${path} exists and is not demo data`,
  'actor.locks': 'Workers sharing a lock',
  'actor.masters': 'Master election',
  'actor.queue': 'Work queue',
  'actor.group': 'Group membership',
  'actor.configuration': 'Shared configuration',
  'actor.registry': 'Kafka-style registry',
  'actor.smallSolr': 'Solr with three nodes',
  'actor.kafka': 'Kafka, 18,000 znodes',
  'actor.clickhouse': 'ClickHouse, 16,000 znodes',
  'actor.solr': 'Solr, 4,000 znodes',
  'actor.hbase': 'HBase, 1,000 znodes',

  try: 'Try it',
  'try.stop': ({ client }) => `Stop ${client}`,
  'try.start': ({ client }) => `Start ${client}`,
  'try.returns': ({ n }) => `A stopped node restarts automatically after ${n} minutes.`,
  'try.paused': 'Resume the demo to stop or start a node.',
  'try.stopOne': 'Stop a Solr node',
  'try.startOne': 'Start the Solr node',
  'try.will': ({ client }) => `Stops the simulated node ${client} and shows the effect on its shards.`,

  remove: 'Remove demo data',
  'remove.title': 'Remove the demo and its data?',
  'remove.what':
    'This will end all demo client sessions and delete /demo and these paths, including all their descendants:',
  'remove.other':
    'Znodes that other clients created there will also be deleted. This cannot be undone. Paths outside /demo will be deleted only if the demo created them.',
  'remove.again': 'You can restart the demo from “Search and commands” (Ctrl+K).',
  'remove.submit': 'Remove',
  'remove.begun': 'Removing the demo data',

  textbook: 'Try an example',
  'textbook.caption': 'uses znodes under /demo',
  runScenario: 'Run',
  scenarioRunning: 'Running…',
  'state.running': 'running',
  'state.done': 'finished',
  'state.failed': 'stopped early',
  failure: 'The example did not finish. Check that the ensemble has a quorum, then run it again.',
  'failure.details': 'Error message',
  show: 'Show diagram',
  facts: 'Example events',
  'scenario.masterElection': 'Master election',
  'scenario.competingLock': 'Three clients, one lock',
  'scenario.configurationBroadcast': 'Configuration broadcast',
  'scenario.groupMembership': 'Group membership',
  'scenario.workQueue': 'A work queue',
  'description.masterElection':
    'Client A creates master-0000000000 and becomes the master. Client B creates master-0000000001 and waits. A crashes; when its session expires, its znode is deleted and B takes over. A restarts, creates master-0000000002, and waits.',
  'description.competingLock':
    'Three processes compete for one lock. Each creates an ephemeral sequential znode and watches the one ahead of it, so releasing the lock wakes only one client.',
  'description.configurationBroadcast':
    'A publisher updates one znode. Every subscriber watches that znode and reads the new data after each change.',
  'description.groupMembership':
    'Clients join a group by creating ephemeral znodes and can see each other. One leaves, another crashes, and the rest are notified of both.',
  'description.workQueue':
    'A producer adds items, and consumers claim them one at a time. When a consumer crashes while processing an item, another finishes it, so no items are lost.',

  'fact.connected': ({ client }) => `${client} connects`,
  'fact.died': ({ client }) => `${client} crashes`,
  'fact.sessionLost': ({ client }) => `${client} loses its session`,
  'fact.registered': ({ client, node }) => `${client} registers${after('as', node)}`,
  'fact.waits': ({ client, node, about }) =>
    `${client}${aside(node)} waits for the lock${after('and watches', about)}`,
  'fact.holds': ({ client, node }) => `${client}${aside(node)} holds the lock`,
  'fact.released': ({ client, node }) => `${client} releases the lock${after('and deletes', node)}`,
  'fact.leads': ({ client, node }) => `${client} leads${after('as', node)}`,
  'fact.standsBy': ({ client, node, about }) =>
    `${client}${aside(node)} is a standby${after('and watches', about)}`,
  'fact.published': ({ client, node, about }) =>
    `${client} updates${after('', node)}${aside(/^\d+$/.test(String(about)) ? `version ${about}` : about)}`,
  'fact.told': ({ client, about }) => `${client} is notified${after('of version', about)}`,
  'fact.joined': ({ client, node }) => `${client} joins the group${after('as', node)}`,
  'fact.left': ({ client }) => `${client} leaves the group`,
  'fact.seesJoin': ({ client, about }) => `${client} sees ${about} join the group`,
  'fact.seesLeave': ({ client, about }) => `${client} sees ${about} leave the group`,
  'fact.put': ({ client, node, about }) => `${client} adds item${after('', node)}${aside(about)}`,
  'fact.claimed': ({ client, node, about }) => `${client} claims item${after('', node)}${aside(about)}`,
  'fact.finished': ({ client, node, about }) => `${client} finishes item${after('', node)}${aside(about)}`,
} satisfies Catalogue;

export const useDemoTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type DemoTranslate = TranslateArea<typeof en>;
