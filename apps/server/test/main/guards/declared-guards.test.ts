// @module-tag ci
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { GuardView } from '@vivarium/contract';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { beforeAll, describe, expect, it } from 'vitest';
import { checkTeam } from '../../../src/team/check-team.ts';
import { seeded } from '../../seeded.ts';
import { ADDRESSES, GUARDS, type Guard, LOCKS, TREE, write } from './guards.ts';
import { type Started, type Typed, WAYS, type Way } from './ways.ts';

/** The seed decides which mistakes meet each other, and at which address. Every seed tries each mistake. */
const draw = seeded(Number(process.env.VIVARIUM_PROPERTY_SEED ?? 1));
const OWN_ADDRESSES: Readonly<Record<string, readonly string[]>> = {
  // The first two get the key `chroot`.
  file: ['zookeeper://HOST:PORT?timeout=5000'],
  variables: ['zk://HOST:PORT/'],
  flags: ['HOST:PORT/pay\u200b', 'KAFKA_ZOOKEEPER_CONNECT: "HOST:PORT/pay" # main'],
  page: ['KAFKA_ZOOKEEPER_CONNECT: HOST:PORT/pay'],
};

let port: string;
beforeAll(async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-guards-'));
  const config = zooConfigFrom({ dataDir, clientPortAddress: '127.0.0.1', clientPort: '0' });
  const member = await startServer(config, { logger: lineLogger(() => undefined) });
  port = String(member.clientPort);
  const client = new ZooKeeper(`127.0.0.1:${port}`);
  await client.connect();
  for (const path of TREE) await client.create(path, 'secret');
  await client.close();
  return async () => {
    await member.stop();
    await rm(dataDir, { recursive: true });
  };
});

const right = (guard: Guard): Typed => ({ guard, value: guard.value, isMisnamed: false });
const isRight = ({ guard, value, isMisnamed }: Typed): boolean => value === guard.value && !isMisnamed;

function mistakesOf(guard: Guard): Typed[] {
  return [
    ...guard.mistakes.map((value) => ({ ...right(guard), value })),
    { ...right(guard), isMisnamed: true },
  ];
}

/** Returns declarations with one guard of each group, until all mistakes are used. The first has empty values. */
function mistypedRounds(groups: readonly (readonly Guard[])[]): Typed[][] {
  const left = groups.map((group) => group.flatMap(mistakesOf));
  const rounds: Typed[][] = [];
  while (left.some(({ length }) => length > 0))
    rounds.push(
      left.flatMap((all) =>
        all.length === 0 ? [] : all.splice(rounds.length === 0 ? 0 : draw(all.length), 1),
      ),
    );
  return rounds;
}

/** Starts the product. If it refuses, corrects the mistake that its message names, as a user would. */
async function start(
  way: Way,
  address: string,
  typed: readonly Typed[],
): Promise<[Started, readonly Typed[]]> {
  try {
    return [await way.start(address.replaceAll('HOST', '127.0.0.1').replaceAll('PORT', port), typed), typed];
  } catch (error) {
    const named = typed.find((each) => !isRight(each) && each.guard.named.test((error as Error).message));
    if (named === undefined) throw error;
    return start(
      way,
      address,
      typed.map((each) => (each === named ? right(each.guard) : each)),
    );
  }
}

async function expectWarning(
  { said, source, admin, editor, api }: Started,
  { guard, value }: Typed,
): Promise<void> {
  const about = `${guard.key}=${value} is not in force`;
  const naming = expect.stringMatching(guard.named);
  await expect.poll(() => said, { message: about }).toContainEqual(naming);
  if (said.some((text) => text.startsWith('the form refuses') && guard.named.test(text))) return;
  const shownTo = async (user: typeof admin): Promise<string[]> => {
    const { configWarnings = [], unmatched = [] } = (await user.get(`${api}/guard`)).json<GuardView>();
    return [...configWarnings, ...unmatched.map(({ kind }) => kind)];
  };
  await expect.poll(() => shownTo(admin), { message: about }).toContainEqual(naming);
  if (source === undefined) return;
  expect(await shownTo(editor)).toEqual([]);
  expect((await checkTeam(source, { connects: true })).warnings, about).toContainEqual(naming);
}

async function tryGuards(way: Way, address: string, declared: readonly Typed[]): Promise<Started> {
  const [started, typed] = await start(way, address, declared);
  const { admin, api } = started;
  await expect.poll(async () => (await admin.get(`${api}/tree/node?path=/team`)).status).toBe(200);
  for (const each of typed) {
    const { guard, value } = each;
    const holds = await guard.holds(started);
    if (isRight(each) || (value === '' && /encryptTo|below/.test(guard.key)))
      expect(holds, guard.key).toBe(true);
    else if (!holds) await expectWarning(started, each);
    if (!LOCKS.includes(guard)) continue;
    const { connection } = (await admin.get(`${api}/guard`)).json<GuardView>();
    await admin.post(`${api}/guard`, {
      action: 'unlock',
      name: connection,
      reason: 'to try the other guards',
    });
  }
  return started;
}

const inCiIf = (isInCi: boolean): { tags: string[] } => ({ tags: isInCi ? [] : ['release'] });

describe.each(WAYS)('guards that are declared by $name', (way) => {
  const [locks, others] = [LOCKS.filter(way.knows), GUARDS.filter(way.knows)];
  const addresses = [...ADDRESSES, ...(OWN_ADDRESSES[way.name] ?? [])];

  for (const [index, address] of addresses.entries())
    it(`hold, and allow other writes, at "${address}"`, inCiIf(index === 0), async () => {
      const lock = locks[index % locks.length]!;
      const { admin, editor, api, said } = await tryGuards(way, address, [lock, ...others].map(right));
      expect(await write(admin, api, '/team')).toBe('ok');
      // A team's editor has the right here, and meets the lock, which only the admin has lifted.
      expect(await write(editor, api, '/team')).toBe(editor === admin ? 'ok' : 'LOCKED');
      expect(said).toEqual([]);
    });

  const rounds = mistypedRounds([locks, ...others.map((guard) => [guard])]);
  for (const [index, typed] of rounds.entries()) {
    const address = addresses[draw(addresses.length)]!;
    it(`hold or cause a warning if they are mistyped (round ${index})`, inCiIf(index < 2), async () => {
      await tryGuards(way, address, typed);
    });
  }
});
