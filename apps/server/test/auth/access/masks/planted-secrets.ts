import { createHash } from 'node:crypto';
import { OPEN_ACL } from '@vivarium/client';
import { excerptAround, type MarkedTree, tracesOf } from './marked-tree.ts';
import type { MaskedTeam, Who } from './masked-team.ts';

const PASSWORD = 'sekret-own';
/** Vivarium's own ZooKeeper login. */
export const LOGIN = `vivarium:${PASSWORD}`;

const hashOf = (login: string): string => createHash('sha1').update(login).digest('base64');
const USER_HASH = hashOf('eve:sekret-eve');
/** It is open, so that the test's client and the dashboard can still write. */
export const ACL_WITH_HASHES = [
  ...OPEN_ACL,
  { scheme: 'digest', id: `eve:${USER_HASH}`, perms: 31 },
  { scheme: 'digest', id: `vivarium:${hashOf(LOGIN)}`, perms: 31 },
];

const MOVED = { path: '/old/key', value: 'sekret-moved' };
/** No `mask` covers it. */
const APPLICATION = { path: '/search/security.json', value: 'sekret-solr' };
const GUARDED = '/guarded';
export const SECRET_PATHS = [MOVED.path, APPLICATION.path, GUARDED];

const TRACES = {
  movedValue: tracesOf(MOVED.value),
  applicationSecret: tracesOf(APPLICATION.value),
  aclHash: tracesOf(USER_HASH),
  ownHash: tracesOf(hashOf(LOGIN)),
  ownPassword: tracesOf(PASSWORD),
};

export type SecretKind = keyof typeof TRACES | 'maskedValue';

/** The secrets that each role may see. Nobody sees Vivarium's own password. */
export const VISIBLE: Readonly<Record<Who, readonly SecretKind[]>> = {
  viewer: [],
  editor: ['aclHash'],
  operator: ['aclHash'],
  admin: ['aclHash', 'applicationSecret', 'maskedValue', 'movedValue', 'ownHash'],
};

/** Plants the secrets besides the marker. */
export async function plantSecrets(tree: MarkedTree): Promise<void> {
  for (const { path, value } of [MOVED, APPLICATION]) await tree.plant(path, value);
  await tree.plant(GUARDED, 'plain', false, ACL_WITH_HASHES);
}

/** Moves a value below `/vault`, whose mask then covers the past of its old path. Returns the id of the job. */
export async function moveSecret(team: MaskedTeam): Promise<string> {
  const body = { kind: 'move', path: '/old', target: '/vault/moved', guard: { reviewed: true } };
  const { id, state } = await team.as('admin').run('/api/bulk/copy', body);
  if (state !== 'done') throw new Error(`the move has ${state}`);
  return id;
}

/** Returns each kind of secret in an answer, with the text around it. */
export function secretsIn(tree: MarkedTree, text: string): (readonly [SecretKind, string])[] {
  const found = Object.entries(TRACES).map(([kind, traces]) => [kind, excerptAround(text, traces)]);
  return [...found, ['maskedValue', tree.traceIn(text)]].filter(
    (each): each is [SecretKind, string] => each[1] !== null,
  );
}
