// @vitest-environment happy-dom
import { afterEach, expect, it } from 'vitest';
import {
  connectionDraft,
  dropConnectionDraft,
  keepConnectionDraft,
} from '../../../src/pages/ensembles/connection-draft.ts';
import { fieldsOf } from '../../../src/pages/ensembles/connection-fields.ts';

const stored = (): string => sessionStorage.getItem('vivarium.newConnection') ?? '';

afterEach(dropConnectionDraft);

it.each(['zk1:2181,zk2:2181/prod', '[::1]:2181', 'zk'])(
  'stores the address %s until it is added',
  (servers) => {
    keepConnectionDraft({ ...fieldsOf(), servers, title: 'Shop' });
    expect(JSON.parse(stored())).toMatchObject({ servers, title: 'Shop' });
    dropConnectionDraft();
    expect(connectionDraft()).toEqual({});
  },
);

it.each([
  'zookeeper://ada:SECRET@zk:2181',
  'ada:SECRET',
  'zk:2181?password=SECRET',
  'zkHost=zk\npassword=SECRET',
])('keeps %j only in memory, and passwords nowhere', (servers) => {
  const secrets = { password: 'SECRET', proxyPassword: 'SECRET', own: 'SECRET' };
  keepConnectionDraft({ ...fieldsOf(), ...secrets, servers, proxy: 'socks5://ada:SECRET@proxy:1080' });
  expect(stored()).not.toContain('SECRET');
  expect(connectionDraft().servers).toBe(servers);
  for (const field of Object.keys(secrets)) expect(connectionDraft()).not.toHaveProperty(field);
});
