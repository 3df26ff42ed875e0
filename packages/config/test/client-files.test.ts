import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import {
  clientSettingsOf,
  decodedText,
  isClientFile,
  parseClientFlags,
  readClientText,
  readPastedConnection,
  skippedText,
} from '../src/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'client-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(content: string | Buffer): string {
  writeFileSync(join(folder, 'file'), content);
  return join(folder, 'file');
}

/** Returns all that is read in a text, with the skipped settings as `key why`. */
async function read(text: string, wantsTls = false, flags = ''): Promise<Record<string, unknown>> {
  const texts = [parseClientFlags(flags, 'FLAGS'), await readClientText(text, 'file', wantsTls)];
  const { keys, sasl, kerberos, skipped } = clientSettingsOf(texts);
  return {
    ...Object.fromEntries([...keys].map(([key, { value }]) => [key, value])),
    ...sasl,
    ...(kerberos === null ? {} : { kerberos: kerberos.login }),
    ...(skipped.length === 0 ? {} : { skipped: skipped.map(({ key, why }) => `${key} ${why}`) }),
  };
}

const DIGEST = `Client {
  org.apache.zookeeper.server.auth.DigestLoginModule required
  username="app"
  password="s3;cret";
};`;
const KERBEROS = `/* for the brokers { */
Client { com.sun.security.auth.module.Krb5LoginModule required // ours
  useKeyTab=true storeKey=true keyTab="/etc/kafka.keytab" principal="kafka/a@EX" ticketCache="/tmp/cc"; };`;
const ZOO_CFG = `tickTime=2000
# server.9=old:2888:3888
clientPort=2181
secureClientPort = 2281
server.1=zk1:2888:3888
server.2=zk2:2888:3888:observer`;
const IBM = `Client { com.ibm.security.auth.module.Krb5LoginModule required
  credsType=both useKeytab="file:///etc/security/my%20app.keytab" principal="app/host1@EXAMPLE.TEST"; };`;
const OPERATOR_CFG = `clientPort=12181
clientPortAddress=127.0.0.1
secureClientPort=2181
server.1=127.0.0.2:2888:3888:participant;127.0.0.1:12181
server.2=127.0.0.3:2888:3888:participant;127.0.0.1:12181
server.3=127.0.0.4:2888:3888:participant;127.0.0.1:12181`;
const krb5 = (options: string): string => `Client { a.Krb5LoginModule required ${options}; };`;
const property = (name: string, value: string): string =>
  `<property><name>${name}</name>\n<value>${value}</value></property>\n`;

const SAMPLES: readonly (readonly [string, string, Record<string, unknown>])[] = [
  ['a connect string', '# ours\nzk1:2181,zk2:2181/app', { connect: 'zk1:2181,zk2:2181/app' }],
  ['a connect line', 'zookeeper.connect=zk:2181/kafka', { connect: 'zk:2181/kafka' }],
  ['a JAAS file', DIGEST, { username: 'app', password: 's3;cret' }],
  [
    'a JAAS file for Kerberos',
    KERBEROS,
    {
      kerberos: { keytab: '/etc/kafka.keytab', principal: 'kafka/a@EX' },
      skipped: ['ticketCache turnedOff'],
    },
  ],
  [
    "a JAAS file for IBM's Java",
    IBM,
    { kerberos: { keytab: '/etc/security/my app.keytab', principal: 'app/host1@EXAMPLE.TEST' } },
  ],
  [
    "IBM's ticket cache, and its options that are not used",
    krb5('useCcache="file:/tmp/cc" credsType=acceptor useDefaultKeytab=true forwardable=true'),
    {
      kerberos: { ticketCache: '/tmp/cc' },
      skipped: ['useDefaultKeytab unsupported', 'forwardable unsupported', 'credsType unsupported'],
    },
  ],
  [
    'options that only a keytab can honour',
    krb5('useTicketCache=false renewTGT=true isInitiator=true'),
    { kerberos: {}, skipped: ['useTicketCache unsupported', 'renewTGT unsupported'] },
  ],
  ['a JAAS section without a login', 'Client {\n};', { skipped: ['Client empty'] }],
  [
    'a JAAS file in a Markdown fence',
    `\`\`\`java\n${DIGEST}\n\`\`\``,
    { username: 'app', password: 's3;cret' },
  ],
  ['a JAAS file of a server', DIGEST.replace('Client', 'Server'), { skipped: ['Server noSection'] }],
  [
    "Kafka's server.properties with a JAAS section",
    `broker.id=1\nssl.keystore.location=/broker.jks\nssl.protocol=TLS\nzookeeper.connect=zk:2181/kafka
zookeeper.ssl.client.enable=true\nzookeeper.ssl.truststore.location=/trust.jks
zookeeper.ssl.endpoint.identification.algorithm=\nzookeeper.set.acl=true\nzookeeper.colour=red\n${DIGEST}`,
    {
      connect: 'zk:2181/kafka',
      'client.secure': 'true',
      'ssl.trustStore.location': '/trust.jks',
      'ssl.hostnameVerification': 'false',
      username: 'app',
      password: 's3;cret',
      skipped: ['zookeeper.set.acl unsupported', 'zookeeper.colour unknown'],
    },
  ],
  [
    'a store without TLS',
    'zookeeper.ssl.keyStore.location=/k.jks',
    { 'ssl.keyStore.location': '/k.jks', skipped: ['zookeeper.ssl.keyStore.location tlsOff'] },
  ],
  [
    'hbase-site.xml',
    `<?xml version="1.0"?>\n<configuration><!-- ${property('hbase.zookeeper.quorum', 'old')} -->
${property('first', 'zk1')}${property('hbase.zookeeper.quorum', '$' + '{first}, zk2:2182')}
${property('hbase.zookeeper.property.clientPort', '2281')}${property('zookeeper.znode.parent', '/h')}</configuration>`,
    { connect: 'zk1:2281,zk2:2182', skipped: ['zookeeper.znode.parent unsupported'] },
  ],
  [
    "ClickHouse's XML",
    `<clickhouse><zookeeper>\n<node index="1"><host>::1</host><port>9281</port><secure>1</secure></node>
<root>/ch</root><identity>a:b&amp;c</identity><use_compression/></zookeeper></clickhouse>`,
    {
      connect: '[::1]:9281/ch',
      'client.secure': 'true',
      digest: 'a:b&c',
      skipped: ['<use_compression> unsupported'],
    },
  ],
  [
    "ClickHouse's YAML",
    'zookeeper:\n  node:\n    - { host: a, port: 9181 }\n    - host: b\n  root: /ch',
    { connect: 'a:9181,b:2181/ch' },
  ],
  [
    'solr.in.sh',
    `#ZK_HOST=""\nPORT=2182\nexport ZK_HOST="zk1:$PORT/solr" # ours\nZK_CLIENT_TIMEOUT="30000"
SOLR_ZK_CREDS_AND_ACLS="-DzkDigestUsername=admin \\\n  -DzkDigestPassword=pw"\nSOLR_OPTS="$SOLR_OPTS $SOLR_ZK_CREDS_AND_ACLS"`,
    { connect: 'zk1:2182/solr', digest: 'admin:pw', skipped: ['ZK_CLIENT_TIMEOUT unsupported'] },
  ],
  ['solr.in.cmd', 'REM set ZK_HOST=old\nset ZK_HOST=zk:2181', { connect: 'zk:2181' }],
  ['a variable of the environment', 'ZK_HOST="$HOSTS"', { skipped: ['ZK_HOST variable'] }],
  ['a zoo.cfg', ZOO_CFG, { connect: 'zk1:2181,zk2:2181', skipped: ['secureClientPort tlsOff'] }],
  ['a zoo.cfg without servers', 'dynamicConfigFile=/zoo.dynamic', { skipped: ['/zoo.dynamic otherFile'] }],
  [
    "an operator's zoo.cfg, whose plain port is local to each member",
    OPERATOR_CFG,
    {
      connect: '127.0.0.2:2181,127.0.0.3:2181,127.0.0.4:2181',
      'client.secure': 'true',
      skipped: ['127.0.0.1 loopback'],
    },
  ],
  [
    'loopback client addresses without a TLS port',
    'server.1=zk1:2888:3888;localhost:2181\nserver.2=zk2:2888:3888;[::1]:2182',
    { connect: 'zk1:2181,zk2:2182', skipped: ['localhost loopback'] },
  ],
  [
    'a loopback clientPortAddress',
    `clientPortAddress=127.0.0.1\n${ZOO_CFG}`,
    { connect: 'zk1:2281,zk2:2281', 'client.secure': 'true', skipped: ['127.0.0.1 loopback'] },
  ],
  [
    'the loopback addresses of members on one machine',
    'server.1=dev:2888:3888;127.0.0.1:2181\nserver.2=dev:2889:3889;127.0.0.1:2182',
    { connect: '127.0.0.1:2181,127.0.0.1:2182' },
  ],
  ['a zoo.cfg with quoted values', 'clientPort="2182"\nserver.1="zk1:2888:3888"', { connect: 'zk1:2182' }],
  ['a standalone zoo.cfg', 'clientPort=2182\ndataDir=/data', { connect: 'localhost:2182' }],
  [
    'client addresses in server lines',
    'server.1=10.0.0.1:2888:3888:participant;2182\nserver.2=[fd00::2]:2888:3888;0.0.0.0:2183\nserver.3=in:2888:3888;out:2184',
    { connect: '10.0.0.1:2182,[fd00::2]:2183,out:2184' },
  ],
];

describe('files of other programs', () => {
  it.each(SAMPLES)('reads %s, also with BOM, CRLF and in UTF-16', async (_, text, expected) => {
    const windows = `\ufeff\r\n${text.replaceAll('\n', '\r\n')}\r\n`;
    for (const content of [text, windows, Buffer.from(windows, 'utf16le')]) {
      expect(isClientFile(saved(content))).toBe(true);
      expect(await read(decodedText(saved(content)))).toEqual(expected);
    }
  });

  it("leaves Vivarium's own YAML alone", () => {
    expect(isClientFile(saved('# a=b\nname: zookeeper\nconnect: zk:2181'))).toBe(false);
  });

  it('uses the TLS port of a zoo.cfg if TLS is wanted', async () => {
    expect(await read(ZOO_CFG, true)).toEqual({ connect: 'zk1:2281,zk2:2281', 'client.secure': 'true' });
  });

  it.each([
    '',
    '\ufeff\r\n',
    '# none\n',
    '/* Client { a.DigestLoginModule required; }; */',
    'log.dirs=/data\n',
  ])('warns that the file %j has no settings', async (text) => {
    const { skipped } = clientSettingsOf([await readClientText(text, 'a.jaas')]);
    expect(skipped.map(skippedText)).toEqual([
      'a.jaas: the file is not used: it contains no ZooKeeper client settings',
    ]);
  });

  it('warns about an empty JAAS file that a flag names', () => {
    const { skipped } = clientSettingsOf([
      { settings: [], skipped: [], jaas: { place: 'a', sections: new Map() } },
    ]);
    expect(skipped).toEqual([{ key: 'the file', place: 'a', why: 'empty' }]);
  });

  it('names the key that chooses another JAAS section', async () => {
    const { skipped } = clientSettingsOf([await readClientText(DIGEST.replace('Client', 'Zk'), 'file')]);
    expect(skipped.map(skippedText)).toEqual([expect.stringContaining('zookeeper.sasl.clientconfig=NAME')]);
  });

  it('uses the JAAS section that a flag names', async () => {
    const flags = '-Xmx1g -Dzookeeper.log.dir=/logs -Dzookeeper.sasl.clientconfig=Zk';
    expect(await read(DIGEST.replace('Client', 'Zk'), false, flags)).toMatchObject({ username: 'app' });
    await expect(read(DIGEST, false, flags)).rejects.toThrow(
      'has no section "Zk"; available sections: Client',
    );
  });

  it.each([
    ['server.1=zk1:2888:3888', 'file line 1: server.1 has no client port'],
    [DIGEST.replace('Digest', 'Ldap'), 'LdapLoginModule is not supported'],
    [`a=b\n${DIGEST.replace('=', ' ')}`, 'file line 4: = is missing'],
    ['<zookeeper>\n<node><host from_env="H"/></node></zookeeper>', 'line 2: <host> comes from a variable'],
    ['<zookeeper><node>', '<node> is not closed'],
    ['<!DOCTYPE a [<!ENTITY b "c">]><zookeeper/>', 'invalid XML'],
  ])('refuses %s', async (text, message) => {
    await expect(read(text)).rejects.toThrow(message);
  });

  it('uses no local file and no Kerberos ticket for pasted text', async () => {
    const jaas = saved(DIGEST);
    const text = `zookeeper.connect=zk\njava.security.auth.login.config=${jaas}
zookeeper.ssl.keyStore.passwordPath=${jaas}\n${KERBEROS}`;
    const { skipped, ...used } = await readPastedConnection(text, false);
    expect(used).toEqual({ connect: 'zk', digest: null, isTls: false, sasl: null, steps: [] });
    expect(skipped.filter(({ why }) => why === 'localFile').map(({ key }) => key)).toEqual([
      'java.security.auth.login.config',
      'zookeeper.ssl.keyStore.passwordPath',
      'Krb5LoginModule',
    ]);
  });
});
