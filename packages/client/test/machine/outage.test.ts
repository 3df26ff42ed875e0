import { describe, expect, it } from 'vitest';
import { KerberosFailed } from '../../src/login/kerberos-fault.ts';
import type { MachineLimits } from '../../src/machine/limits.ts';
import { Rig, server } from './rig.ts';

/** Returns a machine that has asked for 30 s, and got a session with a timeout of 6 s at time 0. */
function connected(limits: Partial<MachineLimits> = {}): Rig {
  const rig = new Rig([{ host: 'a', port: 1 }], { sessionTimeoutMs: 30_000, ...limits });
  rig.step({ type: 'start' });
  accept(rig);
  return rig;
}

function accept(rig: Rig): void {
  rig.up();
  rig.step({ type: 'received', bytes: server.accept(5n, 6_000) });
}

const stateOf = (rig: Rig) => rig.lines.findLast((line) => line.startsWith('state '))?.split(' ')[1];
const isConfirmed = (rig: Rig) => rig.machine.confirmation?.isValid('member', rig.nowMs);
const pong = (rig: Rig) => rig.step({ type: 'received', bytes: server.reply(-2, 11, 0, 0) });

describe('a session whose servers are unreachable', () => {
  it('waits for a server by default', () => {
    const rig = connected();
    rig.pass(600_000);
    expect(stateOf(rig)).toBe('disconnected');
  });

  it('expires 4/3 of the granted timeout after the last answer with expireWhenUnreachable', () => {
    const rig = connected({ expireWhenUnreachable: true });
    rig.pass(2_000);
    pong(rig);
    rig.pass(5_000);
    // A relay may accept connections although the server behind it is away.
    rig.up();
    rig.pass(2_900);
    expect(stateOf(rig)).toBe('disconnected');
    rig.pass(100);
    expect(stateOf(rig)).toBe('expired');
  });

  it('does not expire if a server resumes it in time', () => {
    const rig = connected({ expireWhenUnreachable: true });
    rig.pass(7_900);
    accept(rig);
    rig.pass(7_900);
    expect(stateOf(rig)).toBe('disconnected');
  });

  it('does not expire before it has begun', () => {
    const rig = new Rig([{ host: 'a', port: 1 }], { expireWhenUnreachable: true });
    rig.step({ type: 'start' });
    rig.pass(60_000);
    expect(stateOf(rig)).toBe('connecting');
  });
});

describe('the confirmation of a session by its member', () => {
  it('lasts while pings are answered', () => {
    const rig = connected();
    for (let round = 0; round < 10; round += 1) {
      rig.pass(2_100);
      expect(isConfirmed(rig)).toBe(true);
      pong(rig);
    }
  });

  it('ends after 2/3 of the timeout if only watch events arrive, and returns with an answer', () => {
    const rig = connected();
    rig.pass(3_900);
    rig.step({ type: 'received', bytes: server.event('nodeDataChanged', '/a') });
    expect(isConfirmed(rig)).toBe(true);
    rig.pass(100);
    expect([stateOf(rig), isConfirmed(rig)]).toEqual(['connected', false]);
    pong(rig);
    expect(isConfirmed(rig)).toBe(true);
  });

  it('has ended when the process wakes from a long pause', () => {
    const rig = connected();
    rig.nowMs += 7_000;
    expect(isConfirmed(rig)).toBe(false);
    rig.step({ type: 'tick', nowMs: rig.nowMs });
    expect([stateOf(rig), isConfirmed(rig)]).toEqual(['connected', false]);
    pong(rig);
    expect(isConfirmed(rig)).toBe(true);
  });
});

describe('a Kerberos login', () => {
  it('may wait for its ticket longer than the connect timeout', () => {
    const rig = new Rig([{ host: 'a', port: 1 }]);
    rig.step({ type: 'start' });
    rig.step({ type: 'loginPreparing' });
    rig.pass(8_000);
    expect(rig.lines).toEqual(['state connecting cause=null', 'dial a:1']);
  });

  it.each([
    ['no-kdc', 'connecting', 'disconnected'],
    ['no-ticket', 'auth-failed', 'disconnected'],
    ['keytab', 'auth-failed', 'auth-failed'],
  ] as const)('with the fault %s leaves a new client %s and a session %s', (code, ...states) => {
    const fresh = new Rig([{ host: 'a', port: 1 }]);
    fresh.step({ type: 'start' });
    const resuming = connected();
    resuming.pass(4_000);
    for (const rig of [fresh, resuming]) {
      rig.step({ type: 'loginFailed', error: new KerberosFailed({ code, about: 'detail' }) });
      expect(rig.lines.findLast((line) => line.startsWith('state '))).toContain('(detail)');
    }
    expect([fresh, resuming].map(stateOf)).toEqual(states);
  });
});
