import type { ChildProcess } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freePort, freshDirectory, run, spawnGroup } from '../harness/index.ts';

export const REALM = 'VIVARIUM.TEST';

/** A KDC of MIT Kerberos on loopback. Its configuration, database and log are in a folder of its own. */
export class Kdc {
  readonly folder = freshDirectory('kdc');
  readonly krb5Conf = this.path('krb5.conf');
  /** Environment of every program that uses this KDC. Its default ticket cache does not exist. */
  readonly env = {
    KRB5_CONFIG: this.krb5Conf,
    KRB5_KDC_PROFILE: this.path('kdc.conf'),
    KRB5CCNAME: this.path('no.cache'),
  };
  #process: ChildProcess | null = null;

  /** Starts a KDC that has these principals. Each gets the keytab `NAME.keytab`, and the flags of `addprinc`. */
  static async start(principals: Readonly<Record<string, string>>): Promise<Kdc> {
    const kdc = new Kdc();
    const port = await freePort();
    writeFileSync(kdc.krb5Conf, krb5ConfOf(port));
    writeFileSync(kdc.env.KRB5_KDC_PROFILE, kdcConfOf(port, kdc.folder));
    await kdc.#run('/usr/sbin/kdb5_util', ['create', '-s', '-P', 'master', '-r', REALM]);
    for (const [name, flags] of Object.entries(principals)) {
      await kdc.admin(`addprinc -randkey ${flags} ${name}`);
      await kdc.admin(`ktadd -k ${kdc.keytab(name)} ${name}`);
    }
    kdc.#process = spawnGroup('/usr/sbin/krb5kdc', ['-n'], {
      env: { ...process.env, ...kdc.env },
      stdio: 'ignore',
    });
    for (let round = 0; !kdc.#log.includes('commencing operation'); round += 1) {
      if (round === 1_200) throw new Error(`the KDC did not start:\n${kdc.#log}`);
      await delay(50);
    }
    return kdc;
  }

  path(name: string): string {
    return join(this.folder, name);
  }

  keytab(principal: string): string {
    return this.path(`${principal.replace('/', '-')}.keytab`);
  }

  admin(query: string): Promise<void> {
    return this.#run('/usr/sbin/kadmin.local', ['-p', 'admin', '-q', query]);
  }

  /** Puts a new ticket into the cache `name`, and returns the path of that cache. */
  async kinit(principal: string, name: string, lifetime = '10h'): Promise<string> {
    await this.#run('kinit', [
      '-k',
      '-t',
      this.keytab(principal),
      '-c',
      this.path(name),
      '-l',
      lifetime,
      principal,
    ]);
    return this.path(name);
  }

  /** Returns how many ticket-granting tickets the principal has got. */
  ticketsOf(principal: string): number {
    const isIssued = (line: string) =>
      /AS_REQ.*ISSUE/.test(line) && line.includes(` ${principal}@${REALM} for`);
    return this.#log.split('\n').filter(isIssued).length;
  }

  stop(): void {
    this.#process?.kill('SIGKILL');
  }

  get #log(): string {
    return existsSync(this.path('kdc.log')) ? readFileSync(this.path('kdc.log'), 'utf8') : '';
  }

  async #run(file: string, args: readonly string[]): Promise<void> {
    const { code, stderr } = await run(file, args, { env: this.env });
    if (code !== 0) throw new Error(`${file} ${args.join(' ')}: ${stderr}`);
  }
}

/** Returns a krb5.conf for a KDC at this port of loopback, which is asked over TCP first. */
export function krb5ConfOf(port: number): string {
  return `[libdefaults]
  default_realm = ${REALM}
  dns_lookup_kdc = false
  dns_lookup_realm = false
  dns_uri_lookup = false
  udp_preference_limit = 1
[realms]
  ${REALM} = {
    kdc = 127.0.0.1:${port}
  }
`;
}

function kdcConfOf(port: number, folder: string): string {
  return `[realms]
  ${REALM} = {
    kdc_listen = 127.0.0.1:${port}
    kdc_tcp_listen = 127.0.0.1:${port}
    database_name = ${folder}/principals
    key_stash_file = ${folder}/stash
  }
[logging]
  default = FILE:${folder}/kdc.log
`;
}
