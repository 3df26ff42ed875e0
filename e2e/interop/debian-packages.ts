import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { type Finished, run } from '../harness/index.ts';

/** Maps each Debian package to a file whose existence shows that the package is installed. */
type Packages = Readonly<Record<string, string>>;

export const USUAL_PACKAGES: Packages = {
  zookeeper: '/usr/share/zookeeper/bin/zkServer.sh',
  'zookeeper-bin': '/usr/lib/zookeeper/bin/cli_mt',
  'python3-kazoo': '/usr/lib/python3/dist-packages/kazoo/tests/test_client.py',
  'python3-pytest': '/usr/lib/python3/dist-packages/pytest',
  'python3-pytest-timeout': '/usr/lib/python3/dist-packages/pytest_timeout.py',
  'python3-mock': '/usr/lib/python3/dist-packages/mock',
  'python3-objgraph': '/usr/lib/python3/dist-packages/objgraph.py',
  'python3-gevent': '/usr/lib/python3/dist-packages/gevent',
  'python3-eventlet': '/usr/lib/python3/dist-packages/eventlet',
  'python3-pure-sasl': '/usr/lib/python3/dist-packages/puresasl',
  'python3-openssl': '/usr/lib/python3/dist-packages/OpenSSL',
  'libcurator-recipes-java': '/usr/share/java/curator-recipes.jar',
  'default-jdk-headless': '/usr/bin/javac',
  chromium: '/usr/bin/chromium',
  curl: '/usr/bin/curl',
  wget: '/usr/bin/wget',
  'netcat-openbsd': '/bin/nc.openbsd',
  gosu: '/usr/sbin/gosu',
  openssl: '/usr/bin/openssl',
  'openssh-client': '/usr/bin/ssh',
  'openssh-server': '/usr/sbin/sshd',
  iproute2: '/usr/sbin/ip',
  nftables: '/usr/sbin/nft',
  'dnsmasq-base': '/usr/sbin/dnsmasq',
  socat: '/usr/bin/socat',
  'krb5-kdc': '/usr/sbin/krb5kdc',
  'krb5-admin-server': '/usr/sbin/kadmin.local',
  'krb5-user': '/usr/bin/kinit',
  faketime: '/usr/bin/faketime',
  maven: '/usr/bin/mvn',
  'nginx-light': '/usr/sbin/nginx',
};

/** Returns the required Debian packages that are not installed. */
function missingPackages(wanted: Packages): string[] {
  return Object.keys(wanted).filter((name) => !existsSync(wanted[name]!));
}

/** Waits until no other suite runs apt-get, which would fail at its own lock, and then runs it. */
function aptGet(...args: string[]): Promise<Finished> {
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  return run('flock', ['--close', '/etc/apt', 'apt-get', ...args], { env, timeoutMs: 600_000 });
}

/** Installs missing packages if this process is root; returns those that are still missing. */
async function installMissingPackages(wanted: Packages): Promise<string[]> {
  if (process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return missingPackages(wanted);
  // Wait for the installation of another suite, because a package's files exist before it is configured.
  await aptGet('--version');
  const missing = missingPackages(wanted);
  if (missing.length === 0) return missing;
  process.stdout.write(`installing ${missing.join(' ')}\n`);
  if (missing.includes('openssh-server')) {
    // The tests start their own sshd. This file keeps Debian from starting the system's.
    mkdirSync('/etc/ssh', { recursive: true });
    writeFileSync('/etc/ssh/sshd_not_to_be_run', '');
  }
  const update = await aptGet('update', '-q');
  const install = await aptGet('install', '-q', '-y', '--no-install-recommends', ...missing);
  if (install.code !== 0) process.stdout.write(`${update.stderr}\n${install.stdout}\n${install.stderr}\n`);
  return missingPackages(wanted);
}

/** Installs the packages that are missing. @throws if that is not possible */
export async function requirePackages(wanted: Packages): Promise<void> {
  const missing = await installMissingPackages(wanted);
  if (missing.length > 0) throw new Error(`these tests need Debian's packages ${missing.join(' ')}`);
}
