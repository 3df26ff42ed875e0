import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseConnectString } from '@vivarium/client';
import { loadEnsemble } from '@vivarium/config';
import { describe, expect, it } from 'vitest';
import { newRecipients } from '../../src/connections/connection-form.ts';
import { connectionYaml } from '../../src/connections/connection-yaml.ts';
import { type ConnectionSettings, withoutSecrets } from '../../src/connections/stored-connection.ts';
import { temporaryFolder } from './desktop.ts';

const FORM = { title: '线上: #1', tag: 'PROD', connect: 'a:1,b:1', login: null, tls: { ca: 'CA', own: '' } };

describe('the saved login', () => {
  it.each<[string, Partial<ConnectionSettings>, string[]]>([
    ['fewer servers and a chroot', { connect: 'b:1/app' }, []],
    ['another port', { connect: 'a:1,b:2' }, ['b:2']],
    ['a login that was typed again', { connect: 'c:1', login: 'ada:new' }, []],
    ['TLS turned off', { tls: null }, ['a:1', 'b:1']],
    ['another CA', { tls: { ca: 'other', own: '' } }, ['a:1', 'b:1']],
    ['a proxy', { options: { proxy: 'jump' } }, ['a:1', 'b:1', 'jump:1080']],
    ['another AdminServer', { options: { adminPort: 9 } }, ['a:9', 'b:9']],
    ['the tap, without an AdminServer', { options: { tap: true, adminPort: 0 } }, []],
  ])('needs consent only for its new recipients after %s', (_, change, recipients) => {
    expect(newRecipients({ ...FORM, ...change }, { ...FORM, login: 'ada:old' }, ['digest'])).toEqual(
      recipients,
    );
  });
});

it('exports every option of a connection, and shows or exports no secret', async () => {
  const key = '-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----';
  const watch = { tap: true, probe: false, adminPort: 9_990 };
  const stored = {
    ...FORM,
    name: 'zk_1',
    login: 'ada:hunter2',
    sasl: { username: 'app', password: 'hunter2' },
    tls: { ca: `CA${key}`, own: key, serverName: 'zk' },
    proxyPassword: 'hunter2',
    options: { ...watch, proxy: 'socks5://me@jump:1081' },
  };
  const yaml = await connectionYaml(stored, await temporaryFolder());
  expect(yaml + JSON.stringify(withoutSecrets(stored))).not.toContain('hunter2');
  const folder = await temporaryFolder();
  await writeFile(join(folder, 'vivarium.yaml'), yaml);
  expect(await loadEnsemble(join(folder, 'vivarium.yaml'), null, parseConnectString)).toMatchObject({
    name: 'zk_1',
    title: FORM.title,
    tag: 'PROD',
    connect: FORM.connect,
    auth: [{ scheme: 'digest' }, { scheme: 'sasl', username: 'app' }],
    tls: { ca: join(folder, 'ca.pem'), cert: join(folder, 'client.pem'), serverName: 'zk' },
    proxy: { host: 'jump', port: 1_081, username: 'me' },
    watch,
  });
});
