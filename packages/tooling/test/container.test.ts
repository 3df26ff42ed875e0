import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { WORDS } from '../../contract/src/limits.ts';
import { root, text } from './sources.ts';

interface Service {
  readonly image: string;
  readonly build: unknown;
  readonly volumes: readonly string[];
  readonly depends_on?: readonly string[];
}

/** Returns the services of docker-compose.yml with their commands. The file is simple enough to search line by line. */
function commands(): Map<string, string[]> {
  const found = new Map<string, string[]>();
  let service = '';
  for (const line of text('docker-compose.yml').split('\n')) {
    const name = /^ {2}([a-z0-9]+):$/.exec(line);
    if (name !== null) service = name[1] as string;
    const command = /^ {4}command: (\[.*\])$/.exec(line);
    if (command !== null) found.set(service, JSON.parse(command[1] as string));
  }
  return found;
}

describe('the containers', () => {
  it('match the members of zoo.cfg and their ids', () => {
    const lines = [...text('apps/server/container/zoo.cfg').matchAll(/^server\.(\d+)=(\w+):2888:3888/gm)];
    const members = [...commands()].filter(([, command]) => command[0] === 'member');
    expect(members.map(([service, command]) => [command[1], service])).toEqual(
      lines.map(([, id, host]) => [id, host]),
    );
  });

  it('allow exactly the four-letter commands that the dashboard sends', () => {
    expect(text('apps/server/container/zoo.cfg')).toContain(`\n4lw.commands.whitelist=${WORDS.join(', ')}\n`);
  });

  it('publish ports only on the loopback address', () => {
    const published = [...text('docker-compose.yml').matchAll(/ports: \["(.*)"\]/g)].map((match) => match[1]);
    expect(published).toEqual(
      [2181, 2182, 2183, 2184, 8080].map((port) => expect.stringMatching(`^127.0.0.1:${port}:`)),
    );
  });

  it('are defined by a valid file without missing services or volumes', () => {
    const { services, volumes } = parse(text('docker-compose.yml'), { merge: true, strict: true });
    const used = new Set<string>();
    for (const [name, service] of Object.entries<Service>(services)) {
      expect(service.image, name).toBe('vivarium');
      for (const needed of service.depends_on ?? []) expect(Object.keys(services), name).toContain(needed);
      for (const volume of service.volumes) used.add(volume.split(':')[0] as string);
    }
    const builds = Object.values<Service>(services).flatMap(({ build }) => build ?? []);
    expect(builds).toEqual([{ context: '.', dockerfile: 'apps/server/Dockerfile' }]);
    expect([...used].sort()).toEqual(Object.keys(volumes).sort());
  });

  // Skip this test if neither program is installed; the test above then has to suffice.
  const compose = [['docker-compose'], ['docker', 'compose']].filter(
    ([file = '', ...first]) => spawnSync(file, [...first, 'version']).status === 0,
  );
  it.each(compose.map((words) => [words.join(' '), words] as const))(
    'are defined by a file that %s accepts',
    (_, [file = '', ...first]) => {
      const { status, stderr } = spawnSync(file, [...first, 'config', '-q'], { cwd: root, encoding: 'utf8' });
      expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    },
  );
});
