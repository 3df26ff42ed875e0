import { joinPath } from '@vivarium/jute';
import type { Application } from '../../application.ts';
import { jsonIn, namesBelow, textIn } from '../../model/reading.ts';
import { en } from './en.ts';
import { readPatroni } from './read.ts';
import { zh } from './zh.ts';
import { type PatroniZnode, ZNODES } from './znodes.ts';

/** Patroni, which runs PostgreSQL. Its keys are listed in AbstractDCS of patroni/dcs/__init__.py. */
export const patroni = {
  kind: 'patroni',
  name: 'Patroni',
  parts: [
    'members',
    'leader',
    'initialize',
    'config',
    'sync',
    'status',
    'optime',
    'failover',
    'history',
    'failsafe',
  ],
  traces: { marks: [['members', 'initialize']] },
  async recognise(root, names, tree) {
    if (!names.has('members') || !(names.has('initialize') || names.has('config'))) return null;
    const read = (name: string) => tree.node(joinPath(root, name));
    const systemId = textIn(await read('initialize'));
    if (/^\d{10,20}$/.test(systemId ?? '') || 'loop_wait' in (jsonIn(await read('config')) ?? {}))
      return 'certain';
    const [first] = (await namesBelow(tree, joinPath(root, 'members'))) ?? [];
    if (first !== undefined && 'api_url' in (jsonIn(await read(`members/${first}`)) ?? {})) return 'certain';
    return names.has('initialize') && names.has('config') && systemId === null ? 'probable' : null;
  },
  read: readPatroni,
  columns: { processes: { postgres: 'text', timeline: 'count' } },
  znodes: ZNODES,
  texts: { en, zh },
} satisfies Application<PatroniZnode>;
