import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../harness/index.ts';
import { Relay } from '../../harness/relay.ts';
import type { DrillMember } from '../drill-member.ts';
import type { Scene } from '../scene.ts';
import { openShop } from '../shop.ts';

/** Builds of Node.js with a shared libuv call `pwrite64` by this name. */
const PWRITE = 'ssize_t pwrite(int fd, const void *b, size_t n, off_t at) { return pwrite64(fd, b, n, at); }';

/** Changes what a member's system calls do, so that its zoo.cfg can stay like the others'. See `preload`. */
const SHIM = `#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#define NEXT(f) ((typeof(&f)) dlsym(RTLD_NEXT, #f))
static int isFull(int fd) {
  char link[32], path[1024] = {0}, *flag = getenv("DISK_FULL");
  if (!flag || access(flag, F_OK)) return 0;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  return readlink(link, path, sizeof path - 1) > 0 && strstr(path, "/version-2/") && (errno = ENOSPC);
}
ssize_t write(int fd, const void *b, size_t n) { return isFull(fd) ? -1 : NEXT(write)(fd, b, n); }
ssize_t pwrite64(int fd, const void *b, size_t n, off64_t at) { return isFull(fd) ? -1 : NEXT(pwrite64)(fd, b, n, at); }
${PWRITE}
static char *forPort(const char *prefix, const struct sockaddr *a) {
  char name[32];
  if (a->sa_family != AF_INET) return 0;
  snprintf(name, sizeof name, "%s_%d", prefix, ntohs(((struct sockaddr_in *) a)->sin_port));
  return getenv(name);
}
int connect(int fd, const struct sockaddr *a, socklen_t n) {
  char *port = forPort("DIAL", a);
  if (!port) return NEXT(connect)(fd, a, n);
  struct sockaddr_in to = *(struct sockaddr_in *) a;
  to.sin_port = htons(atoi(port));
  return NEXT(connect)(fd, (struct sockaddr *) &to, n);
}
int bind(int fd, const struct sockaddr *a, socklen_t n) {
  char *host = forPort("LISTEN", a);
  if (!host) return NEXT(bind)(fd, a, n);
  struct sockaddr_in at = *(struct sockaddr_in *) a;
  at.sin_addr.s_addr = inet_addr(host);
  return NEXT(bind)(fd, (struct sockaddr *) &at, n);
}`;

/** Adds DELAY_MS to each sync while the file FLAG exists. Apache calls fdatasync; our server writes with O_DSYNC. */
const SLOW_SYNC = `#define _GNU_SOURCE
#include <fcntl.h>
#include <sys/uio.h>
#include <unistd.h>
static void stall(void) { if (!access(FLAG, F_OK)) usleep(DELAY_MS * 1000); }
int fdatasync(int fd) { stall(); return fsync(fd); }
ssize_t pwritev64(int fd, const struct iovec *parts, int count, off64_t at) {
  if (fcntl(fd, F_GETFL) & O_DSYNC) stall();
  return pwritev64v2(fd, parts, count, at, 0);
}
ssize_t pwrite64(int fd, const void *bytes, size_t size, off64_t at) {
  struct iovec part = { (void *) bytes, size };
  return pwritev64(fd, &part, 1, at);
}
${PWRITE}`;

/** Compiles C source into a library for LD_PRELOAD, and returns its path. */
export async function compileLibrary(path: string, source: string): Promise<string> {
  const { code, stderr } = await run('cc', ['-shared', '-fPIC', '-xc', '-', '-o', path, '-ldl'], {
    input: source,
  });
  if (code !== 0) throw new Error(`cc failed: ${stderr}`);
  return path;
}

async function preload(scene: Scene, member: DrillMember, env: Record<string, string>): Promise<void> {
  const library = join(scene.dir, 'shim.so');
  if (!existsSync(library)) await compileLibrary(library, SHIM);
  Object.assign(member.env, { LD_PRELOAD: library, ...env });
  member.jvmFlags.push('-Djava.net.preferIPv4Stack=true');
}

/** Returns the path of a file. While it exists, the member's writes to its data folders fail with ENOSPC. */
export async function fillableDisk(scene: Scene, member: DrillMember): Promise<string> {
  const flag = join(member.dir, 'full');
  await preload(scene, member, { DISK_FULL: flag });
  return flag;
}

/** Returns the path of a file. While it exists, each sync of the member takes `delayMs` longer. */
export async function slowableDisk(member: DrillMember, delayMs: number): Promise<string> {
  const flag = join(member.dir, 'slow');
  const source = `#define FLAG "${flag}"\n#define DELAY_MS ${delayMs}\n${SLOW_SYNC}`;
  const library = await compileLibrary(join(member.dir, 'slow.so'), source);
  // With io_uring, Node.js would bypass the C library.
  Object.assign(member.env, { LD_PRELOAD: library, UV_USE_IO_URING: '0' });
  return flag;
}

/** Makes a member listen for its peers at `host`, whatever its own server line says. */
export function listenForPeersAt(scene: Scene, member: DrillMember, host: string): Promise<void> {
  const { quorum, election } = member.ports;
  return preload(scene, member, { [`LISTEN_${quorum}`]: host, [`LISTEN_${election}`]: host });
}

/** Puts relays between a member and the quorum ports of the others. They never slow the leader down. */
export async function relaysToLeader(scene: Scene, member: DrillMember): Promise<Relay[]> {
  const relays: Relay[] = [];
  const env: Record<string, string> = {};
  for (const { ports } of scene.members.filter((each) => each !== member)) {
    const relay = await Relay.before(ports.quorum, { isBuffered: true });
    relay.onJoin = (follower, leader) => leader.on('close', () => follower.destroy());
    scene.atEnd(() => relay.close());
    env[`DIAL_${ports.quorum}`] = `${relay.port}`;
    relays.push(relay);
  }
  await preload(scene, member, env);
  return relays;
}

/** Starts a member through a line of shell, such as `ulimit -n 64; exec`, which the command `java` follows. */
export function launchThrough(member: DrillMember, line: string): void {
  const folder = join(member.dir, 'bin');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'java'), `#!/bin/sh\nPATH=\${PATH#*:}\n${line} java "$@"\n`, { mode: 0o755 });
  member.env.PATH = `${folder}:${process.env.PATH}`;
}

/** Takes the right to write to its data folders from a member, also if it runs as root. */
export function denyWriting(scene: Scene, member: DrillMember): void {
  const folders = [member.snapshots, member.txnLogs];
  for (const folder of folders) chmodSync(folder, 0o555);
  scene.atEnd(() => {
    for (const folder of folders.filter(existsSync)) chmodSync(folder, 0o755);
  });
  if (process.getuid?.() === 0)
    launchThrough(member, 'exec setpriv --bounding-set -dac_override --inh-caps -dac_override');
}

/** Starts three members so that member 1 follows, then the innocent application. Returns member 1. */
export async function startWithFollower(scene: Scene): Promise<DrillMember> {
  await scene.start(scene.members.slice(1));
  await scene.start([scene.member(1)]);
  await openShop(scene);
  return scene.member(1);
}

/** Seeds `count` znodes of 10 kB below /blobs. */
export function seedBlobs(scene: Scene, count: number): void {
  const data = 'x'.repeat(10_000);
  const blobs = Array.from({ length: count }, (_, at) => [`/blobs/${at}`, { data }]);
  scene.seed({ '/blobs': {}, ...Object.fromEntries(blobs) });
}

export function makeObserver(scene: Scene, member: DrillMember): void {
  scene.configure({ [`server.${member.id}`]: `${member.peerAddress()}:observer` });
  member.config.peerType = 'observer';
}

/** Rules that see a member that does not serve, whatever the cause. */
export const OF_MEMBER_OUT = ['member-silent', 'not-serving', 'peer-unreachable', 'join-loop'];
/** Rules that see an ensemble that does not serve, whatever the cause. */
export const OF_OUTAGE = [...OF_MEMBER_OUT, 'no-leader', 'no-session'];
