import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { readTeamFile } from '@vivarium/server';
import { freshDirectory } from '../../../harness/index.ts';
import type { SuiteReport } from '../../report.ts';
import { checkManifests } from '../manifests.ts';
import { containerOf, render, resourcesOf } from './render.ts';

const SECRET = { file: '/secrets/pay/secret' };
const GUARDED = {
  name: 'pay',
  connect: 'zk://pay:2181',
  chroot: '/pay',
  tag: 'PROD',
  auth: [{ scheme: 'digest', secret: SECRET }],
  tls: {},
  watch: { tap: false, adminPort: 0, maxReadsPerSecond: 12_345_678 },
  writes: { mode: 'review', protect: ['/a,b', '/订单'], approval: 'subtree' },
  mask: ['/pay/keys'],
  maskSecrets: true,
  backups: {
    encryptTo: null,
    s3: { endpoint: 'https://s3.example.test', bucket: 'zk', accessKey: SECRET, secretKey: SECRET },
  },
};
const SCHEDULING = {
  nodeSelector: { pool: 'tools' },
  tolerations: [{ operator: 'Exists' }],
  affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'zone' }] } },
  topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'ScheduleAnyway' }],
  priorityClassName: 'high',
};

/** Checks what Helm makes of the values. `proxied` are those of a dashboard behind an ingress. */
export async function checkValues(report: SuiteReport, proxied: object): Promise<void> {
  const marks = { team: 'sre' };
  const service = { type: 'NodePort', port: 80, nodePort: 30_080, annotations: marks };
  const full = await render({ ...proxied, ...SCHEDULING, service, podAnnotations: marks, podLabels: marks });
  const defaults = await render();
  const httpRoute = { parentRefs: [{ name: 'public', namespace: 'gateways' }] };
  const routed = await render({ ...proxied, service, httpRoute });
  const fitted = await render({
    ...proxied,
    service: { appProtocol: 'kubernetes.io/ws' },
    httpRoute: { ...httpRoute, timeout: '' },
  });
  await report.check('the rendered resources fit their schemas', () =>
    checkManifests(defaults + full + routed + fitted),
  );
  await report.check('a gateway gets an HTTPRoute to the service instead of the ingress', async () => {
    expect(resourcesOf(routed, 'Ingress')).toEqual([]);
    const rule = { matches: [{ path: { value: '/zk' } }], backendRefs: [{ name: 'vivarium', port: 80 }] };
    expect(resourcesOf(routed, 'HTTPRoute')).toMatchObject([
      { spec: { ...httpRoute, hostnames: ['zk.example.test'], rules: [rule] } },
    ]);
    await expect(render({ httpRoute })).rejects.toThrow(/publicUrl/);
  });
  await report.check(
    "the route's timeout can be changed or left out, and the port can declare WebSockets",
    async () => {
      const withTimeout = (timeout: unknown) => render({ ...proxied, httpRoute: { ...httpRoute, timeout } });
      // Helm removes a key that is null, which leaves the values of a chart without that key.
      const routes = [routed, await withTimeout(null), await withTimeout('1h'), fitted];
      expect(routes.map((each) => resourcesOf(each, 'HTTPRoute')[0].spec.rules[0].timeouts)).toEqual([
        { request: '0s' },
        { request: '0s' },
        { request: '1h' },
        undefined,
      ]);
      await expect(withTimeout(60)).rejects.toThrow(/timeout/);
      const ports = [routed, fitted].map((each) => resourcesOf(each, 'Service')[0].spec.ports[0]);
      expect(ports.map(({ appProtocol }) => appProtocol)).toEqual([undefined, 'kubernetes.io/ws']);
    },
  );
  await report.check('the values for scheduling, annotations and the service take effect', async () => {
    expect(resourcesOf(full, 'Deployment')[0].spec.template).toMatchObject({
      metadata: { annotations: marks, labels: marks },
      spec: SCHEDULING,
    });
    expect(resourcesOf(full, 'Service')).toMatchObject([
      {
        metadata: { annotations: marks },
        spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30_080 }] },
      },
      { spec: { ports: [{ name: 'metrics' }] } },
    ]);
  });
  await report.check('only a public address gets an ingress, and it needs trusted proxies', async () => {
    expect([defaults, full].map((each) => resourcesOf(each, 'Ingress').length)).toEqual([0, 1]);
    await expect(render({ ...proxied, trustedProxies: [] })).rejects.toThrow(/trustedProxies/);
  });
  await report.check('an ensemble has the guards that a file would give it, in any order', async () => {
    const plain = { name: 'dev', connect: 'dev' };
    const file = join(freshDirectory('chart'), 'vivarium.yaml');
    for (const ensembles of [
      [GUARDED, plain],
      [plain, GUARDED],
    ]) {
      writeFileSync(file, JSON.stringify({ version: 1, ensembles }));
      const env = Object.fromEntries(
        containerOf(await render({ ensembles })).env.map(({ name, value }) => [name, value]),
      );
      expect((await readTeamFile({ env })).ensembles).toEqual((await readTeamFile(file)).ensembles);
    }
  });
  await report.check('Helm names the values that the chart does not know', async () => {
    expect(defaults + full + fitted).not.toContain('Warning');
    expect(await render({ nodeSelectr: {}, storage: { sise: '1Gi' } })).toMatch(
      /Warning.*"nodeSelectr".*\n.*Warning.*"storage.sise"/,
    );
    await expect(render({ ensembles: [{ ...GUARDED, masks: ['/a'] }] })).rejects.toThrow(
      'ensembles[0].masks',
    );
  });
  await report.check('Helm warns about a trial outside the cluster, and an empty list of keys', async () => {
    expect(await render({ service: { type: 'LoadBalancer' } })).toMatch(/Warning.*without TLS/);
    expect(await render({ ensembles: [{ ...GUARDED, backups: { encryptTo: [] } }] })).toMatch(
      /Warning.*"pay".*not encrypted/,
    );
    expect(await render({ ensembles: [GUARDED] })).not.toContain('Warning');
  });
  await report.check('Helm refuses a name that YAML reads as a number', async () => {
    await expect(render({ admin: { user: 12_345_678, passwordSecret: 'admin' } })).rejects.toThrow(
      /admin.user/,
    );
  });
  await report.check('the ingress has its host in lower case, and `secrets` may be null', async () => {
    expect(await render({ ...proxied, publicUrl: 'https://ZK.example.test', secrets: null })).toContain(
      'host: "zk.example.test"',
    );
  });
}
