import { expect, it } from 'vitest';
import { keeperReleaseOf, storedAcl } from '../src/ensemble/keeper.ts';

const open = { scheme: 'world', id: 'anyone', perms: 31 };
const readable = { ...open, perms: 1 };
const user = { scheme: 'digest', id: 'ops:hash', perms: 31 };
const kerberos = { scheme: 'sasl', id: 'kafka', perms: 31 };

it.each([
  [null, [open, user, kerberos], [open, user, kerberos], []],
  ['25.8.1', [open], [open], []],
  ['25.8.1', [open, user], [user], [open]],
  ['25.8.1', [readable, user], [readable, user], []],
  ['25.8.1', [open, readable], [readable], [open]],
  ['25.8.1', [readable, kerberos], [readable], [kerberos]],
  ['25.8.1', [kerberos], [kerberos], []],
  ['24.10.1', [readable], [open], [readable]],
  ['24.10.1', [readable, user], [user], [readable]],
])('on the Keeper release %s, predicts what is stored of the ACL %j', (release, asked, acl, dropped) => {
  expect(storedAcl(asked, release)).toEqual({ acl, dropped });
});

it('finds the release of ClickHouse Keeper in the version of any member', () => {
  expect(keeperReleaseOf([{ version: null }, { version: 'ClickHouse Keeper v25.8.10.7-lts-0a' }])).toBe(
    '25.8.10.7',
  );
  expect(keeperReleaseOf([{ version: '3.9.3-c26634f' }])).toBeNull();
});
