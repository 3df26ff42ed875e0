import type { Catalogue } from '../../shared/i18n/message.ts';
import { createTexts } from '../../shared/i18n/texts.ts';

export const en = {
  title: 'Add an ensemble',
  how: 'Connection details',
  servers: 'Connection string, or the text of a configuration file',
  formats:
    'You can paste a zoo.cfg, Kafka’s server.properties, hbase-site.xml, ClickHouse’s <zookeeper> or solr.in.sh, and a JAAS section with it.',
  mistake: 'This text cannot be read:',
  'read.servers': 'Servers',
  'read.noServers': 'None in this text. Add a line such as zookeeper.connect=zk1:2181.',
  'read.tls': 'On, as the text says',
  'read.digest': 'Digest user',
  'read.sasl': 'SASL user',
  'read.skipped': 'Not used',
  'why.unknown': 'Unknown key.',
  'why.unsupported': 'Not supported here.',
  'why.variable': 'Its value comes from a variable or another file. Paste the value itself.',
  'why.ofServer': 'Configures the server. Enter the client’s certificates or login below.',
  'why.noHost':
    'Which host is this server? 0.0.0.0 or a port alone does not say. Write its name or address above.',
  'why.tlsOff': 'TLS is off. Turn it on below.',
  'why.turnedOff': 'Another setting turns it off or replaces it.',
  'why.noSection':
    'The login must be in the JAAS section “Client”. To choose another, add a line zookeeper.sasl.clientconfig=NAME.',
  'why.empty': 'This section has no login.',
  'why.loopback':
    'Only each member itself can reach this address. The hosts of the server lines are used instead, with the TLS port if there is one.',
  'why.noLogin': 'No Kerberos login is configured.',
  'why.localFile': 'Needs a local file. Paste certificates below, or start Vivarium with --connect-config.',
  scheme: 'Kind of login',
  name: 'Display name (optional)',
  tag: 'Environment tag',
  noTag: 'None',
  user: 'User (optional)',
  password: 'Password',
  tls: 'The client port uses TLS',
  ca: 'CA certificates of the servers, as PEM',
  own: 'Client certificate with its key, as PEM (optional)',
  kept: 'Vivarium keeps these details in its data folder, in a file that only you can read. The password and the key are never sent back to a page.',
  add: 'Test and add',
  testing: 'Testing…',
  added: 'Added.',
  notAdded: 'Nothing was added, because no server passed all tests.',
  unreadable:
    'No server address recognised. Enter host:port pairs separated by commas, or paste a configuration file that names the servers.',
  fromFile:
    'This Vivarium server reads the list of ensembles from its configuration file. Add an entry below “ensembles:” there.',
  list: 'Ensembles added on this page',
  remove: 'Remove',
  removeIt: ({ name }) => `Remove ${name}`,
  removeNote:
    'Vivarium disconnects and forgets the connection details. The ensemble itself does not change. Vivarium’s records of the ensemble stay in the data folder.',
  keep: 'Cancel',
} satisfies Catalogue;

export const useAddTexts = createTexts(en, async () => (await import('./add-zh.ts')).zh);
