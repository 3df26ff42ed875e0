import type { PeerCertificate } from 'node:tls';
import { type KubeTarget, tunnelOf } from '@vivarium/config';
import { expect, it } from 'vitest';
import { Kubectl } from '../../../src/source/tunnels/kubectl.ts';
import {
  clientPort,
  plannedPods,
  podPort,
  podStatusOf,
  selectorText,
  zooKeepersAmong,
} from '../../../src/source/tunnels/manifests.ts';
import { acceptingPods } from '../../../src/source/tunnels/pod-certificates.ts';
import { kubectlFailure } from '../../../src/source/tunnels/run-kubectl.ts';
import { Workload } from '../../../src/source/tunnels/workload.ts';

const labels = { app: 'zk' };
const SET = {
  metadata: { name: 'zk' },
  spec: {
    replicas: 3,
    serviceName: 'hs',
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [] } },
  },
};
const service = (name: string, port: number, selector = labels) => ({
  metadata: { name },
  spec: { selector, ports: [{ port }] },
});

/** A cluster in which only the second pod of the StatefulSet exists, beside a chart's finished test pod. */
class OnePod extends Kubectl {
  override async get<T>(path: string): Promise<T | null> {
    const pod = { ...plannedPods(SET)[1], status: { podIP: '192.0.2.7' } };
    const test = { metadata: { name: 'zk-test' }, spec: { containers: [] }, status: { phase: 'Succeeded' } };
    if (path.includes('/pods?')) return { items: [pod, test] } as T;
    return (path.endsWith('/statefulsets/zk') ? SET : service('client', 12_181)) as T;
  }
}

async function load() {
  const context = { name: 'test', namespace: 'default', pluginUser: null };
  const kubectl = new OnePod({ context, at: 'shop/client', signal: AbortSignal.abort(), onLoginWait() {} });
  const workload = new Workload(kubectl, tunnelOf({ kube: 'shop/client' }) as KubeTarget);
  return { workload, servers: await workload.load(false) };
}

it('lists the missing pods of a StatefulSet too', async () => {
  expect((await load()).servers).toEqual(
    [0, 1, 2].map((n) => ({ host: `zk-${n}.hs.shop.svc.cluster.local`, port: 12_181 })),
  );
});

it.each([
  ['zk-0.hs', 'zk-0'],
  ['zk-4.hs.shop.svc.example.org', 'zk-4'],
  ['192.0.2.7', 'zk-1'],
  ['client.shop.svc.cluster.local', 'zk-1'],
  ['zk-0.hs.other.svc.cluster.local', undefined],
  ['postgres-0.hs.shop.svc.cluster.local', undefined],
  ['--help-0', undefined],
])('leads the host %s to the pod %s', async (host, pod) => {
  expect((await (await load()).workload.locate({ host, port: 2181 }))?.pod).toBe(pod);
});

it.each<[Record<string, number>, number, number]>([
  [{ 'client-tls': 3181, client: 2181, follower: 2888 }, 2181, 3181],
  [{ 'tcp-clustering': 2888, 'tcp-clients': 2181 }, 2181, 2181],
  [{ metrics: 7000, zk: 12_181 }, 12_181, 12_181],
  [{ raft: 9234, tcp: 9181 }, 9181, 9181],
  [{}, 2181, 2181],
])('finds the client port among %j', (named, plain, tls) => {
  const ports = Object.entries(named).map(([name, containerPort]) => ({ name, containerPort }));
  expect([false, true].map((isTls) => clientPort(null, { containers: [{ ports }] }, isTls))).toEqual([
    plain,
    tls,
  ]);
});

it.each([
  [2181, 32_181],
  [2281, 32_281],
  [32_181, 32_181],
  [7000, 7000],
  [12_181, 12_181],
])('translates the given port %i to the pod port %i', (given, expected) => {
  const ports = [
    { port: 2181, targetPort: 'client' },
    { port: 2281, targetPort: 32_281 },
    { port: 7000, targetPort: 7001 },
  ];
  const pod = {
    containers: [{ ports: [{ name: 'client', containerPort: 32_181 }, { containerPort: 7000 }] }],
  };
  expect(podPort({ metadata: { name: 'zk' }, spec: { ports } }, pod, given)).toBe(expected);
});

it("prefers a deletion and a waiting container to the pod's phase", () => {
  const pod = { ...plannedPods(SET)[0]!, status: { phase: 'Running' } };
  const containerStatuses = [{ state: {} }, { state: { waiting: { reason: 'CrashLoopBackOff' } } }];
  const pods = [
    pod,
    { ...pod, status: { ...pod.status, containerStatuses } },
    { ...pod, metadata: { name: 'zk-0', deletionTimestamp: '2027-01-01T00:00:00Z' } },
  ];
  expect(pods.map(podStatusOf)).toEqual(['Running', 'CrashLoopBackOff', 'Terminating']);
});

const waiting = (reason: string) => ({ state: { waiting: { reason } } });
const ended = (exitCode: number, reason = '') => ({ state: { terminated: { exitCode, reason } } });
const starting = { phase: 'Pending', containerStatuses: [waiting('PodInitializing')] };

it.each([
  ['Init:CrashLoopBackOff', { ...starting, initContainerStatuses: [ended(0), waiting('CrashLoopBackOff')] }],
  ['Init:ExitCode:3', { ...starting, initContainerStatuses: [ended(3)] }],
  ['Init:1/2', { ...starting, initContainerStatuses: [ended(0), { state: {} }] }],
  ['PodInitializing', { ...starting, initContainerStatuses: [ended(0, 'Completed')] }],
  ['OOMKilled', { phase: 'Running', containerStatuses: [ended(137, 'OOMKilled')] }],
  ['Evicted', { phase: 'Failed', reason: 'Evicted' }],
  [
    'Running',
    {
      phase: 'Running',
      conditions: [{ type: 'Initialized', status: 'True' }],
      initContainerStatuses: [{ state: {} }],
      containerStatuses: [ended(0, 'Completed'), { state: {} }],
    },
  ],
])('shows the pod status %s, as kubectl does', (expected, status) => {
  expect(podStatusOf({ ...plannedPods(SET)[0]!, status })).toBe(expected);
});

it('does not translate the port of a headless Service', () => {
  const headless = {
    metadata: { name: 'zk' },
    spec: { clusterIP: 'None', ports: [{ port: 2181, targetPort: 12_181 }] },
  };
  const pod = { containers: [] };
  expect([podPort(headless, pod, 2181), clientPort(headless, pod, false)]).toEqual([2181, 2181]);
});

it("gives a pod's status only from a listing after the member's last response", async () => {
  const { workload, servers } = await load();
  const statusSince = (sinceMs: number) => workload.podStatusAt(servers[0]!, sinceMs);
  expect([statusSince(0), statusSince(Number.POSITIVE_INFINITY)]).toEqual(['NotFound', undefined]);
});

it('offers each ZooKeeper of a namespace once', () => {
  const services = [
    service('hs', 2181),
    service('client', 2181),
    service('alone', 2181, { app: 'a' }),
    service('web', 80, { app: 'b' }),
  ];
  expect(zooKeepersAmong(services, [SET])).toEqual(['alone', 'zk']);
});

it('writes the expressions of a selector', () => {
  const matchExpressions = [
    { key: 'a', operator: 'NotIn', values: ['x', 'y'] },
    { key: 'b', operator: 'DoesNotExist' },
  ];
  expect(selectorText({ matchLabels: labels, matchExpressions })).toBe('app=zk,a notin (x,y),!b');
});

it('takes the failure of a login plugin for a refusal, unless the network caused it', () => {
  const plugin =
    'Unable to connect to the server: getting credentials: exec: executable login failed with exit code 1';
  const faults = [
    `MFA code: EOF\n${plugin}`,
    `dial tcp: lookup sso.example.com: no such host\n${plugin}`,
    `context deadline exceeded\n${plugin} (Client.Timeout exceeded while awaiting headers)`,
    'dial tcp 192.0.2.1:443: connectex: No connection could be made',
  ].map((errors) => kubectlFailure({ errors, isMissing: false }, 'shop/zk').reason.tunnel);
  expect(faults).toEqual(['kubeLogin', 'kubeUnreachable', 'kubeLogin', 'kubeUnreachable']);
});

it('offers a StatefulSet apart from a Service of its name that leads elsewhere', () => {
  const services = [service('hs', 2181), service('zk', 2181, { app: 'green' })];
  expect(zooKeepersAmong(services, [SET])).toEqual(['sts/zk', 'zk']);
});

it("accepts at a Service's address the certificates of its pods, and no others", async () => {
  const { checkServerIdentity } = acceptingPods({}, await load())();
  const isAccepted = (name: string): boolean =>
    checkServerIdentity!('client.shop.svc.cluster.local', {
      subjectaltname: `DNS:${name}`,
    } as PeerCertificate) === undefined;
  expect(['zk-2.hs.shop.svc.cluster.local', 'zk-2.hs.other.svc.cluster.local'].map(isAccepted)).toEqual([
    true,
    false,
  ]);
});
