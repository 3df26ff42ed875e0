import { readSessionSearch, type SessionView } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { matchingSessions } from '../../../src/features/sessions/match-sessions.ts';
import { sessionView } from './session-view.ts';

const ID = '0x100000f01170011';
const SESSIONS = [
  sessionView({ alias: 's-0a1b2c3d', id: ID, address: '10.0.0.7:40100', member: 1 }),
  sessionView({ alias: 's-11111111', id: '0x200000f01170002', address: '10.0.0.70:40100', member: 2 }),
  sessionView({ alias: 's-22222222', id: '0x200000f01170003', address: null, member: null }),
];
const memberName = ({ member }: SessionView) => (member === null ? '' : `zk-${member}`);
const search = (text: string, found: readonly string[] = [], sessions: readonly SessionView[] = SESSIONS) =>
  matchingSessions(sessions, readSessionSearch(text), found, memberName).map(({ alias }) => alias);

describe('search for sessions', () => {
  it.each([
    ['an id', ID],
    ['an id without 0x', '100000f01170011'],
    ['an id in capitals', '0X100000F01170011'],
    ['an id with leading zeros', '0x0100000f01170011'],
    ['the first digits of an id', '0x10000'],
    [
      'a log line of a Java client',
      `INFO Session establishment complete on server zk-2/10.0.0.2:2181, session id = ${ID}, negotiated timeout = 6000`,
    ],
    ['a log line of a Go client', 'authenticated: id=72057658480721937, timeout=4000'],
    ['an alias', 'S-0a1B'],
    ['an address and a member', '10.0.0.7: zk-1'],
    ['an address as members log it', '/10.0.0.7:40100'],
    ['a log line with an address', 'INFO Accepted socket connection from /10.0.0.7:40100'],
    ['a log line with a host', 'WARN Too many connections from /10.0.0.7 - max is 60'],
  ])('finds %s', (_, text) => {
    expect(search(text)).toEqual(['s-0a1b2c3d']);
  });

  it('lists all sessions for an empty search, and none if nothing matches', () => {
    expect(search(' ')).toHaveLength(3);
    expect(search('10.0.0.7: zk-2')).toEqual([]);
    expect(search('nobody')).toEqual([]);
    expect(search('0x100000f01170012')).toEqual([]);
    const ended = 'Closed connection for client /10.0.0.7:40100 which had sessionid 0x100000f01170012';
    expect(search(ended)).toEqual([]);
  });

  it('relies on the search by whole id if ids are hidden', () => {
    const hidden = SESSIONS.map((session) => ({ ...session, id: null }));
    expect(search(ID, [], hidden)).toEqual([]);
    expect(search(ID, ['s-0a1b2c3d'], hidden)).toEqual(['s-0a1b2c3d']);
    expect([readSessionSearch(ID).isWholeId, readSessionSearch('0x10000').isWholeId]).toEqual([true, false]);
  });
});
