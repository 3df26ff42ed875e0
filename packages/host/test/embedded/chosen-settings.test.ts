import { expect, it } from 'vitest';
import { maxBufferBytesOf, settingsOfMember } from '../../src/embedded/chosen-settings.ts';
import { memberConfig } from '../../src/embedded/member-config.ts';
import { newFolder } from './ensemble-fixture.ts';

it('gives each embedded member the next port, on loopback', () => {
  const chosen = {
    'zookeeper.snapCount': '500',
    'metricsProvider.className': 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
    'admin.enableServer': 'true',
    'admin.serverPort': '9080',
  };
  const members = [1, 2].map((sid) => ({
    sid,
    role: 'voter' as const,
    clientPort: 3000 + sid,
    quorumPort: 4000 + sid,
    electionPort: 5000 + sid,
  }));
  const folder = newFolder();
  const configs = members.map(({ sid }) => memberConfig(folder, sid, members, chosen));
  expect(configs.map(({ metrics }) => metrics)).toEqual([
    { host: '127.0.0.1', port: 7000 },
    { host: '127.0.0.1', port: 7001 },
  ]);
  expect(configs.map(({ admin }) => [admin?.host, admin?.port])).toEqual([
    ['127.0.0.1', 9080],
    ['127.0.0.1', 9081],
  ]);
  expect(configs.map(({ member }) => member.snapCount)).toEqual([500, 500]);
  expect(configs.map(({ warnings }) => warnings.filter((line) => line.includes('unknown')))).toEqual([
    [],
    [],
  ]);
});

it('keeps a port that means any free one, and an address that was chosen', () => {
  const chosen = {
    'metricsProvider.className': 'x',
    'metricsProvider.httpPort': '0',
    'metricsProvider.httpHost': '::1',
  };
  expect(settingsOfMember(chosen, 2, '127.0.0.1')).toEqual(chosen);
  expect(settingsOfMember({}, 2, '127.0.0.1')).toEqual({});
});

it('reads the jute.maxbuffer of embedded members from the chosen settings', () => {
  expect(maxBufferBytesOf({})).toBe(1_048_575);
  expect(maxBufferBytesOf({ 'jute.maxbuffer': '4096' })).toBe(4_096);
});
