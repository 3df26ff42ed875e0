// @module-tag ci
// @module-tag needs-posix
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseConnectString } from '@vivarium/client';
import { loadEnsemble } from '@vivarium/config';
import { readZooConfig } from '@vivarium/host';
import { readTeamFile } from '@vivarium/server';
import { afterAll, describe, expect, it } from 'vitest';
import { launcher, run } from './built.ts';
import { blocksOf } from './manual/blocks.ts';

const folder = mkdtempSync(join(tmpdir(), 'documented-configuration-'));
afterAll(() => rmSync(folder, { recursive: true }));

const page = (name: string): string =>
  readFileSync(new URL(`../../../docs/${name}`, import.meta.url), 'utf8');

/** Returns the first code block in the docs page `name` that includes `containing`. Falls back to inline code. */
function example(name: string, containing: string): string {
  const text = page(name);
  const found = [...text.matchAll(/^```\w*\n([\s\S]*?)^```$/gm), ...text.matchAll(/`([^`\n]+)`/g)]
    .map(([, code = '']) => code)
    .find((code) => code.includes(containing));
  if (found === undefined) throw new Error(`${name} has no example with "${containing}"`);
  return found;
}

function saved(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** Writes a vivarium.yaml with these sections, and with the other sections that the examples rely on. */
function teamFile(sections: string): string {
  const others = Object.entries({
    version: '1',
    ensembles: '[{ name: prod, tag: PROD, connect: zk1 }, { name: staging, tag: STAGING, connect: zk2 }]',
    login: '{ local: true }',
    access: "[{ role: admin, to: [local:ada], on: ['*'] }]",
  }).filter(([key]) => !`\n${sections}`.includes(`\n${key}:`));
  return saved('vivarium.yaml', others.map(([key, value]) => `${key}: ${value}\n`).join('') + sections);
}

describe('the YAML examples of the manual', () => {
  const topics = ['team', 'sign-in', 'roles', 'approvals', 'masks', 'https', 'monitoring', 'alerts'];
  it.each(topics)('in guide/%s.md are valid sections of vivarium.yaml', async (topic) => {
    const blocks = blocksOf(`docs/guide/${topic}.md`, 'yaml');
    expect(blocks).not.toEqual([]);
    for (const block of blocks) await expect(readTeamFile(teamFile(block)), block).resolves.toBeDefined();
  });

  it('let the editors of the example write in the ensemble tagged PROD', async () => {
    const { ensembles } = await readTeamFile(teamFile(example('guide/roles.md', 'group:developers')));
    expect(ensembles[0]).toMatchObject({ name: 'prod', tag: 'PROD', writes: { mode: 'review' } });
  });

  it('include a valid list of alert rules', async () => {
    const { alerts } = await readTeamFile(teamFile(example('guide/alerts.md', '{ when:')));
    expect(alerts?.rules).toHaveLength(4);
  });

  it('include a valid file for --connect-config', async () => {
    const file = saved('client.yaml', example('guide/connecting.md', 'chroot: /payments'));
    expect(await loadEnsemble(file, null, parseConnectString)).toMatchObject({
      name: 'prod',
      auth: [{ scheme: 'digest' }, { scheme: 'sasl' }],
    });
  });
});

describe('the commands in the pages about the team server', () => {
  function vivarium(command: string) {
    const file = teamFile(example('guide/roles.md', 'group:developers'));
    const [, ...args] = command.replace(/^\$ /, '').split(' ');
    return run(
      launcher,
      args.map((arg) => (arg === 'vivarium.yaml' ? file : arg)),
    );
  }

  it('check the file', async () => {
    expect((await vivarium(example('guide/team.md', 'vivarium check'))).stdout).toContain('is valid');
  });

  it.each(['account', 'token'])('add a login with vivarium %s', async (kind) => {
    const { code, stderr } = await vivarium(
      `${example('guide/sign-in.md', `vivarium ${kind} add`)} --config vivarium.yaml`,
    );
    expect(code, stderr).toBe(0);
  });

  it('explain a refusal as printed', async () => {
    const [command = '', ...printed] = example('guide/roles.md', 'access explain').split('\n');
    const anyLine = (text: string) => text.replace(/line \d+/, 'line N');
    expect(anyLine((await vivarium(command)).stdout)).toBe(anyLine(printed.join('\n')));
  });
});

describe('the zoo.cfg and JAAS examples in docs/guide/server.md', () => {
  const block = (containing: string) => example('guide/server.md', containing);

  function memberConfig(lines: string) {
    saved('myid', '1\n');
    const jaas = saved('jaas.conf', block('user_bob') + block('QuorumLearner {'));
    const [, flags = ''] = block('export SERVER_JVMFLAGS').split('"');
    const members = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('');
    const text = `dataDir=${folder}\nclientPort=2181\ninitLimit=10\nsyncLimit=5\n${members}${lines}`;
    return readZooConfig(saved('zoo.cfg', text), {
      SERVER_JVMFLAGS: flags.replace('/etc/zookeeper/jaas.conf', jaas),
    });
  }

  it.each(['sslQuorum=', 'authProvider.sasl=', 'quorum.auth.enableSasl=', 'metricsProvider.className='])(
    'with %s take effect without a warning',
    (key) => {
      const config = memberConfig(block(key));
      expect(config.warnings).toEqual([]);
      expect(config).not.toEqual(memberConfig(''));
    },
  );

  it('declare the users of SASL', () => {
    expect(memberConfig('').sasl?.passwords.get('bob')).toBe('another secret');
  });
});
