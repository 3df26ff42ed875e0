import { expect, it } from 'vitest';
import { PageSessions } from '../../src/auth/page-sessions.ts';
import { hashSecret } from '../../src/auth/random-secret.ts';
import { cookieScopeOf, sessionCookie } from '../../src/http/session/cookie.ts';
import { signedIn, TestSettings } from './access/team.ts';

it('a person has five sessions: the sixth ends the one that was unused longest, and no other person’s', () => {
  let nowMs = 0;
  const sessions = new PageSessions(
    () => nowMs,
    () => ({ idleMs: 1_000, longestMs: 10_000 }),
  );
  const open = (id: string) => {
    nowMs += 1;
    return hashSecret(sessions.open({ principal: signedIn(id), how: 'password', visitor: 'browser' }).secret);
  };
  const bob = open('local:bob');
  const ada = Array.from({ length: 5 }, () => open('local:ada'));
  nowMs += 1;
  sessions.find(ada[0] as string);
  const sixth = open('local:ada');
  const isOpen = [bob, ...ada, sixth].map((id) => sessions.find(id) !== null);
  expect(isOpen).toEqual([true, true, false, true, true, true, true]);
});

it('the session cookie belongs to one host over TLS, and to one path below a path', () => {
  const cookieAt = (publicUrl: string): string => {
    const team = new TestSettings([], []);
    team.change({ server: { ...team.current().server, publicUrl: new URL(publicUrl) } });
    return sessionCookie(cookieScopeOf({ team, port: () => 8443 }), 'x');
  };
  expect(cookieAt('https://zk.example.com/')).toBe(
    '__Host-vivarium=x; Path=/; HttpOnly; SameSite=Strict; Secure',
  );
  expect(cookieAt('https://example.com/zk/')).toBe(
    'vivarium-8443=x; Path=/zk/; HttpOnly; SameSite=Strict; Secure',
  );
  expect(cookieAt('http://127.0.0.1:8443/')).toBe('vivarium-8443=x; Path=/; HttpOnly; SameSite=Strict');
});
