import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  type Ensemble,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  parseRead,
  type RawReconfig,
  RawSession,
  type ServerKind,
  startEnsemble,
} from '../../harness/index.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { subject } from '../subject.ts';

const reference: ServerKind = NEWEST_KIND;
const silenceMs = 10_000;

/** Sends the same `reconfig` requests to Apache's ensemble and to ours; all replies must be equal. */
export const reconfigRequestsSuite: Suite = {
  name: 'reconfig requests',
  tag: 'release',
  mayRepeat: "Apache's members drop connections while they reconfigure",
  run: compareAnswers,
};

/** `<2>` stands for the address of server 2 in the requests: host, quorum port and election port. */
const requests: readonly RawReconfig[] = [
  {},
  { joining: '' },
  { leaving: '9' },
  { joining: 'some thing' },
  { joining: 'server.9=nonsense' },
  { joining: 'server.x=127.0.0.1:11:12;13' },
  { joining: 'server.9=127.0.0.1:11:12' },
  { joining: 'server.9=127.0.0.1:11;13' },
  { joining: 'server.9=127.0.0.1:11:11;13' },
  { joining: 'server.9=127.0.0.1:11:12:boss;13' },
  { joining: 'server.9=127.0.0.1:11:12;13;14' },
  { joining: 'server.9=127.0.0.1:11:x;13' },
  { joining: 'server.9=127.0.0.1:11:70000;13' },
  { joining: 'server.9=127.0.0.1:11:12;x' },
  { joining: 'server.9=127.0.0.1:11:12;a:b:13' },
  { joining: '9=127.0.0.1:11:12;13', version: 5n },
  { leaving: 'x' },
  { leaving: '1,2' },
  { leaving: '1,2,3' },
  { members: '' },
  { members: 'nonsense' },
  { members: 'dataDir=/tmp' },
  { members: 'server.1=<1>' },
  { members: 'server.1=<1>:observer,server.2=<2>:observer' },
  { members: 'server.1=<1>,server.2=<2>:observer' },
  { members: 'server.7=127.0.0.1:11:12;13,server.8=127.0.0.1:14:15;16' },
  { members: 'server.1=<1>,server.2=<2>,server.3=<3>,group.1=1:2' },
  { joining: 'server.9=127.0.0.1:11:12:observer;13' },
  { joining: 'server.10=127.0.0.1:21:22:OBSERVER;127.0.0.1:23, server.11=127.0.0.1:31:32:observer;33' },
  { leaving: '9, 10,11' },
  { joining: 'server.9=127.0.0.1:11:12;13' },
  { joining: 'server.8=127.0.0.1:14:15;16,server.7=127.0.0.1:17:18;19' },
  { leaving: '9' },
  { leaving: '2' },
  { members: 'server.1=<1>\nserver.2=<2>:participant\nserver.3=<3>' },
  { members: 'server.3=<3>,server.1=<1>,server.2=<2>,version=7' },
];

async function compareAnswers(report: SuiteReport): Promise<void> {
  await installApacheVersion(NEWEST_APACHE);
  const theirs = await answersOf(reference);
  const ours = await answersOf(subject);
  for (const [index, request] of requests.entries())
    report.compare(JSON.stringify(request, printable), theirs[index] ?? '', ours[index] ?? 'nothing');
}

/** Returns the answer to each request: the error code, or the new configuration. */
async function answersOf(kind: ServerKind): Promise<string[]> {
  const ensemble = await startEnsemble({
    members: [kind, kind, kind],
    tickTimeMs: 500,
    label: `reconfig-${kind}`,
    // skipACL allows every client to reconfigure; otherwise only an administrator may.
    config: { reconfigEnabled: 'true', skipACL: 'yes', preAllocSize: '1024' },
  });
  try {
    const addresses = addressesOf(ensemble);
    const answers: string[] = [];
    for (const request of requests) {
      const session = await RawSession.open(ensemble.member(1).server.port, 10_000, undefined, silenceMs);
      const reply = await session.reconfig(withAddresses(request, addresses));
      session.abandon();
      if (reply === undefined) answers.push('disconnected');
      else if (reply.error !== 0) answers.push(`error ${reply.error}`);
      else answers.push(masked(parseRead(reply), addresses));
    }
    return answers;
  } finally {
    await ensemble.end();
  }
}

/** Returns host, quorum port and election port of each server by its id, from the configuration of server 1. */
function addressesOf(ensemble: Ensemble): Map<string, string> {
  const { dir } = ensemble.member(1).server;
  const main = readFileSync(join(dir, 'zoo.cfg'), 'utf8');
  const moved = /^dynamicConfigFile=(.*)$/m.exec(main)?.[1];
  const text = moved === undefined ? main : readFileSync(moved, 'utf8');
  return new Map([...text.matchAll(/^server\.(\d)=([^:]+:\d+:\d+)/gm)].map((line) => [line[1]!, line[2]!]));
}

function withAddresses(request: RawReconfig, addresses: ReadonlyMap<string, string>): RawReconfig {
  if (request.members === undefined) return request;
  return { ...request, members: request.members.replace(/<(\d)>/g, (_, sid: string) => addresses.get(sid)!) };
}

function masked(
  { data, version }: ReturnType<typeof parseRead>,
  addresses: ReadonlyMap<string, string>,
): string {
  let text = data;
  for (const [sid, address] of addresses) text = text.replace(address, `<${sid}>`);
  return `version ${version}\n${text.replace(/^version=[1-9a-f][0-9a-f]*$/m, 'version=<zxid>')}`;
}

function printable(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? Number(value) : value;
}
