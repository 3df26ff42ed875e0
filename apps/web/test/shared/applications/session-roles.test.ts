import type { RecognisedApplication, RecognisedApplications } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { en } from '../../../src/shared/applications/en.ts';
import { rolesIn } from '../../../src/shared/applications/session-roles.ts';
import { translate } from '../../../src/shared/i18n/message.ts';

const at = translate(en);

const client = (session: string, role: RecognisedApplication['clients'][number]['role'], name: string) => ({
  session,
  role,
  name,
  path: '/a',
});

it('names sessions by their role, with "probably" for guesses, and prefers what is certain', () => {
  const kafka = { kind: 'kafka', brokers: 2, controller: { is: 'vacant' }, topics: 0 } as const;
  const list: RecognisedApplications = {
    atMs: 0,
    isPartial: false,
    applications: [
      {
        root: '/a',
        certainty: 'probable',
        facts: kafka,
        clients: [client('s-1', 'broker', '1'), client('s-2', 'broker', '2')],
      },
      { root: '/b', certainty: 'certain', facts: kafka, clients: [client('s-2', 'standbyJobManager', '')] },
    ],
  };
  const roles = rolesIn(list, at);
  expect([...roles].map(([session, { text }]) => [session, text]).sort()).toEqual([
    ['s-1', 'probably broker 1'],
    ['s-2', 'standby JobManager'],
  ]);
  expect(rolesIn(undefined, at).size).toBe(0);
});
