import { hostname } from 'node:os';
import { claimPort } from '@vivarium/client';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { inServerLog } from '../../../src/health/engine/diagnostic-command.ts';
import {
  missingNameCause,
  notePagePort,
  refusalCause,
} from '../../../src/source/connection/refusal-cause.ts';

const causeAt = (host: string): string | null => refusalCause({ host, port: 2181 });

beforeEach(() => {
  vi.stubEnv('container', '');
  return () => vi.unstubAllEnvs();
});

it.each(['localhost', '127.0.0.1', '::1', hostname()])(
  'suspects the page of a refusal at %s only while it has port 8080',
  (host) => {
    onTestFinished(notePagePort(8180));
    const before = causeAt(host);
    const release = notePagePort(8080);
    const during = causeAt(host);
    release();
    expect([before, during, causeAt(host)]).toEqual([null, 'pagePort', null]);
  },
);

it('does not suspect port 8080 for another machine, a stopped embedded member, or in a container', () => {
  onTestFinished(notePagePort(8080));
  onTestFinished(claimPort(2182, () => false));
  expect(causeAt('zk1.test')).toBeNull();
  expect(refusalCause({ host: '127.0.0.1', port: 2182 })).toBeNull();
  vi.stubEnv('container', 'oci');
  vi.stubEnv('KUBERNETES_SERVICE_HOST', 'api.test');
  expect(causeAt('localhost')).toBe('kubernetes');
});

it.each([
  ['zk-N.members', 'given', 'forward'],
  ['zooN', 'given', 'forward'],
  ['zooN', 'line', null],
  ['127.0.0.N', 'given', null],
] as const)(
  'does not suspect port 8080 once the ensemble %s has answered at a %s address',
  (host, origin, cause) => {
    onTestFinished(notePagePort(8080));
    const config = ['1', '2', '3']
      .map((sid) => `server.${sid}=${host.replace('N', sid)}:2888:3888`)
      .join('\n');
    const server = { host: 'localhost', port: 2181 };
    expect(refusalCause(server, { config, members: [{ sid: 1, ...server, origin }] })).toBe(cause);
  },
);

it('suspects the namespace of a name, and searches the log of a crashed container, only in Kubernetes', () => {
  const advice = () => [
    missingNameCause(),
    inServerLog('ERROR').includes('kubectl logs POD --previous | grep'),
  ];
  expect(advice()).toEqual([null, false]);
  vi.stubEnv('container', 'oci');
  vi.stubEnv('KUBERNETES_SERVICE_HOST', 'api.test');
  expect(advice()).toEqual(['kubernetes', true]);
});
