import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '@vivarium/platform';
import { portError, StartError } from '../server/start-error.ts';
import { isFree, LAST_PORT, takeFreePort } from './free-ports.ts';
import { anyBlock } from './port-blocks.ts';

/** A member of the embedded ensemble, as stored between restarts. */
export interface LaidOutMember {
  readonly sid: number;
  readonly role: 'voter' | 'observer';
  readonly clientPort: number;
  readonly quorumPort: number;
  readonly electionPort: number;
}

export interface EnsembleSize {
  readonly voters: number;
  readonly observers: number;
}

/** Ports that the user asked for. */
interface ChosenPorts {
  /** Client port of the first member; the others use the next ones. */
  readonly clientPort?: number;
  /** First of the consecutive quorum and election ports, two per member. */
  readonly quorumPort?: number;
  /** Called for each port that is skipped because another program uses it. */
  readonly portTaken?: (port: number) => void;
}

export const FIRST_CLIENT_PORT = 2181;
const LAYOUT_FILE = 'ensemble.json';
const VOTERS_MAX = 9;
const OBSERVERS_MAX = 9;

/** Returns the data folder of a member. */
export function memberFolder(dataDir: string, sid: number): string {
  return join(dataDir, `member-${sid}`);
}

/**
 * Returns the members and ports of the embedded ensemble in a data directory. If the directory has none, assigns them
 * for a new ensemble. Replaces ports that are in use, and stores the result.
 *
 * @param asked size of the ensemble; if null, the stored size, or 3 voters and 1 observer for a new ensemble
 * @param anyPorts use any free client ports instead of 2181 and up
 * @param innerFrom first port to try for quorum and election ports
 * @throws StartError if the directory contains an ensemble of another size, or a requested client port is in use
 */
export async function layOut(
  dataDir: string,
  asked: EnsembleSize | null,
  anyPorts: boolean,
  chosen: ChosenPorts = {},
  innerFrom = anyBlock(),
): Promise<readonly LaidOutMember[]> {
  const retained = readLayout(dataDir);
  const size = asked ?? (retained === null ? { voters: 3, observers: 1 } : sizeOf(retained));
  checkSize(size);
  if (retained !== null && asked !== null && !isSame(sizeOf(retained), asked)) {
    throw new StartError(
      `${dataDir} contains ${sizeText(sizeOf(retained))}; start it with ${flagsOf(sizeOf(retained))}, or choose another --data`,
    );
  }
  const members = await withPorts(retained ?? blank(size), anyPorts, chosen, innerFrom);
  mkdirSync(dataDir, { recursive: true, mode: 0o700 });
  await replaceFile(
    join(dataDir, LAYOUT_FILE),
    `${JSON.stringify({ version: 1, members }, null, 2)}\n`,
    0o644,
  );
  return members;
}

function sizeOf(members: readonly LaidOutMember[]): EnsembleSize {
  const voters = members.filter(({ role }) => role === 'voter').length;
  return { voters, observers: members.length - voters };
}

function checkSize({ voters, observers }: EnsembleSize): void {
  if (voters < 1 || voters > VOTERS_MAX)
    throw new StartError(`${voters} members: must be a number from 1 to ${VOTERS_MAX}`);
  if (observers < 0 || observers > OBSERVERS_MAX)
    throw new StartError(`${observers} observers: must be a number from 0 to ${OBSERVERS_MAX}`);
  if (voters === 1 && observers > 0)
    throw new StartError('a single member runs standalone and cannot have observers: use --observers 0');
}

function sizeText({ voters, observers }: EnsembleSize): string {
  if (voters === 1) return 'one standalone member';
  return `an ensemble of ${voters} voters and ${observers} ${observers === 1 ? 'observer' : 'observers'}`;
}

function flagsOf({ voters, observers }: EnsembleSize): string {
  return `--members ${voters} --observers ${observers}`;
}

function isSame(one: EnsembleSize, other: EnsembleSize): boolean {
  return one.voters === other.voters && one.observers === other.observers;
}

function blank({ voters, observers }: EnsembleSize): LaidOutMember[] {
  return Array.from({ length: voters + observers }, (_, at) => ({
    sid: at + 1,
    role: at < voters ? 'voter' : 'observer',
    clientPort: 0,
    quorumPort: 0,
    electionPort: 0,
  }));
}

/**
 * Reads the members and their ports from the layout file. A legacy directory that has a member folder but no layout
 * file counts as a standalone server.
 */
function readLayout(dataDir: string): LaidOutMember[] | null {
  const file = join(dataDir, LAYOUT_FILE);
  if (!existsSync(file))
    return existsSync(memberFolder(dataDir, 1)) ? blank({ voters: 1, observers: 0 }) : null;
  try {
    const { version, members } = JSON.parse(readFileSync(file, 'utf8'));
    if (version === 1 && Array.isArray(members) && members.length > 0 && members.every(isMember))
      return members;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new StartError(`${file} cannot be read as a list of members; correct it, or choose another --data`);
}

function isMember(value: unknown): value is LaidOutMember {
  const member = value as LaidOutMember | null;
  const numbers = [member?.sid, member?.clientPort, member?.quorumPort, member?.electionPort];
  return (
    numbers.every((each) => Number.isInteger(each)) &&
    (member?.role === 'voter' || member?.role === 'observer')
  );
}

async function withPorts(
  members: readonly LaidOutMember[],
  anyPorts: boolean,
  { clientPort: first, quorumPort: firstInner, portTaken }: ChosenPorts,
  innerFrom: number,
): Promise<LaidOutMember[]> {
  const taken = new Set<number>();
  const clientFrom = anyPorts ? innerFrom : FIRST_CLIENT_PORT;
  const keep = async (port: number, from: number, skipped?: (port: number) => void): Promise<number> => {
    if (port === 0 || taken.has(port)) return takeFreePort(from, taken, skipped);
    taken.add(port);
    if (await isFree(port)) return port;
    skipped?.(port);
    return takeFreePort(from, taken, skipped);
  };
  // Reserve the chosen ports before any other port is picked.
  const clientPorts = await exactPorts('--client-port', first, members.length, taken);
  const innerPorts = await exactPorts('--quorum-port', firstInner, 2 * members.length, taken);
  const result: LaidOutMember[] = [];
  for (const [at, member] of members.entries()) {
    const skipped = anyPorts ? undefined : portTaken;
    result.push({
      ...member,
      clientPort: clientPorts[at] ?? (await keep(member.clientPort, clientFrom, skipped)),
      quorumPort: innerPorts[2 * at] ?? (await keep(member.quorumPort, innerFrom)),
      electionPort: innerPorts[2 * at + 1] ?? (await keep(member.electionPort, innerFrom)),
    });
  }
  return result;
}

/**
 * Returns `count` consecutive ports starting at `first`; an empty list if `first` is undefined.
 *
 * @throws StartError if one of the ports is in use
 */
async function exactPorts(
  flag: string,
  first: number | undefined,
  count: number,
  taken: Set<number>,
): Promise<number[]> {
  if (first === undefined) return [];
  const ports = Array.from({ length: count }, (_, at) => first + at);
  const last = first + count - 1;
  if (last > LAST_PORT) throw new StartError(`${flag}: the last member would need port ${last}`);
  for (const port of ports) {
    if (taken.has(port)) throw new StartError(`${flag}: port ${port} is already a member's client port`);
    if (!(await isFree(port))) throw portError(flag, null, port, { code: 'EADDRINUSE' });
    taken.add(port);
  }
  return ports;
}
