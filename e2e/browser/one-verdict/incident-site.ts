import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import type { FindingLevel, NodeView } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { type Ensemble, freePort, freshDirectory, run, startEnsemble } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { makeCertificates } from '../../interop/certificates.ts';

export interface Incident {
  /** The rule that reports it, and the level of its finding. */
  readonly rule: string;
  readonly level: FindingLevel;
  stage(): Promise<unknown>;
  recover(): Promise<unknown>;
}

export type IncidentName = 'lost instances' | 'stopped member' | 'large znode' | 'expired certificate';

/** Member 3 is never touched. The member with the expired certificate still votes, so a quorum remains. */
const MEMBERS = { stopped: 1, expired: 2, steady: 3 };
const SERVICE = '/services/PaymentService';

/** Three members with a service registry, and a dashboard that connects to them over TLS. */
export class IncidentSite {
  readonly vivarium: Vivarium;
  readonly #ensemble: Ensemble;
  readonly #client: ZooKeeper;
  readonly #certificates: string;

  private constructor(vivarium: Vivarium, ensemble: Ensemble, client: ZooKeeper, certificates: string) {
    this.vivarium = vivarium;
    this.#ensemble = ensemble;
    this.#client = client;
    this.#certificates = certificates;
  }

  /** @param checkout the built checkout whose dashboard is tested; default: this one */
  static async start(checkout: string | undefined): Promise<IncidentSite> {
    const certificates = await makeCertificates();
    const ports = [await freePort(), await freePort(), await freePort()];
    for (const sid of Object.values(MEMBERS)) await issue(certificates, sid, 90);
    const ensemble = await startEnsemble({
      members: ['vivarium', 'vivarium', 'vivarium'],
      configOf: (sid) => ({
        secureClientPort: String(ports[sid - 1]),
        secureClientPortAddress: '127.0.0.1',
        'ssl.clientAuth': 'none',
        'ssl.keyStore.location': join(certificates, `${sid}.pem`),
        'ssl.trustStore.location': join(certificates, 'ca.crt'),
        // Sessions must outlast the election that follows if two members are out at once.
        maxSessionTimeout: '120000',
      }),
    });
    const client = new ZooKeeper(ensemble.member(MEMBERS.steady).server.address, {
      sessionTimeoutMs: 120_000,
      requestDeadlineMs: 120_000,
    });
    for (const path of ['/large', '/services', SERVICE]) await client.create(path);
    for (const number of [1, 2, 3, 4]) await register(client, number);
    const file = join(certificates, 'connect.yaml');
    const connect = ports.map((port) => `127.0.0.1:${port}`).join();
    writeFileSync(file, `name: shop\nconnect: ${connect}\ntls:\n  ca: ca.crt\n`);
    const flags = ['--connect-config', file, '--admin-port', '0'];
    const vivarium = await Vivarium.ofCheckout(freshDirectory('one-verdict'), checkout, ...flags);
    return new IncidentSite(vivarium, ensemble, client, certificates);
  }

  get incidents(): Readonly<Record<IncidentName, Incident>> {
    const client = this.#client;
    const stopped = this.#ensemble.member(MEMBERS.stopped).server;
    const lost = [2, 3, 4];
    return {
      'lost instances': {
        rule: 'application-instances-lost',
        level: 'soon',
        stage: () => Promise.all(lost.map((number) => client.delete(`${SERVICE}/i${number}`))),
        recover: () => Promise.all(lost.map((number) => register(client, number))),
      },
      'stopped member': {
        rule: 'member-silent',
        level: 'now',
        stage: () => stopped.stop(),
        recover: () => stopped.start(),
      },
      'large znode': {
        rule: 'large-znode',
        level: 'soon',
        stage: () => this.#resize(900_000),
        recover: () => this.#resize(0),
      },
      'expired certificate': {
        rule: 'certificate',
        level: 'now',
        stage: () => this.#restartWithCertificate(0),
        recover: () => this.#restartWithCertificate(90),
      },
    };
  }

  async end(): Promise<void> {
    await this.vivarium.discard();
    await this.#client.close();
    await this.#ensemble.end();
  }

  /** Sets the size of a value and opens its znode, because Vivarium searches the whole tree only every few minutes. */
  async #resize(bytes: number): Promise<void> {
    await this.#client.setData('/large', Buffer.alloc(bytes));
    const read = () =>
      DashboardClient.beside(this.vivarium).get<NodeView>('/api/tree/node', { path: '/large' });
    // The dashboard's member may be behind, or its session may be moving to another one.
    await expect.poll(() => read().then(({ stat }) => stat.dataLength, String)).toBe(bytes);
  }

  async #restartWithCertificate(days: number): Promise<void> {
    await issue(this.#certificates, MEMBERS.expired, days);
    await this.#ensemble.member(MEMBERS.expired).server.restart();
  }
}

/** Writes a member's key store, whose certificate ends in so many days. */
async function issue(folder: string, sid: number, days: number): Promise<void> {
  const args = `x509 -req -CA ca.crt -CAkey ca.key -set_serial 1${sid} -extfile names -in server.csr -days ${days}`;
  const { code, stdout, stderr } = await run('openssl', args.split(' '), { cwd: folder });
  if (code !== 0) throw new Error(`openssl ${args}\n${stderr}`);
  writeFileSync(join(folder, `${sid}.pem`), readFileSync(join(folder, 'server.key'), 'utf8') + stdout);
  // Newer versions of OpenSSL reject a negative lifetime, so wait until a lifetime of 0 has passed.
  if (days === 0) await delay(1_100);
}

function register(client: ZooKeeper, number: number): Promise<unknown> {
  const id = `i${number}`;
  const instance = { name: 'PaymentService', id, address: `pay-${number}`, port: 80, serviceType: 'DYNAMIC' };
  return client.create(`${SERVICE}/${id}`, JSON.stringify(instance), { mode: 'ephemeral' });
}
