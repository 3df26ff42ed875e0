import { beforeEach, describe, expect, it } from 'vitest';
import { newUrlPrinter } from '../../src/auth/entry-url.ts';
import { IDLE_MS, SESSION_MS, SignInSecrets, TOKEN_MS } from '../../src/auth/secrets.ts';

let nowMs: number;
let secrets: SignInSecrets;

beforeEach(() => {
  nowMs = 1_000;
  secrets = new SignInSecrets(() => nowMs);
});

const enter = () => secrets.redeem(secrets.newToken())?.secret;

describe('sign-in token', () => {
  it('opens one session, and none after it has expired', () => {
    const [first, second] = [secrets.newToken(), secrets.newToken()];
    expect([secrets.redeem(first) === null, secrets.redeem(first)]).toEqual([false, null]);
    nowMs += TOKEN_MS;
    expect([secrets.redeem(second), secrets.isSpent(first), secrets.isSpent(second)]).toEqual([
      null,
      true,
      true,
    ]);
    expect(secrets.isSpent('never given out')).toBe(false);
  });

  it('is replaced by a newly printed URL after it was used, at most every ten seconds', () => {
    const lines: string[] = [];
    const print = newUrlPrinter(
      secrets,
      () => 'http://127.0.0.1:8080',
      (line) => lines.push(line),
      () => nowMs,
    );
    print();
    print();
    nowMs += 10_000;
    print();
    const tokens = lines.map((line) => /127\.0\.0\.1:8080\/enter\?token=([\w-]+)$/.exec(line)?.[1] ?? '');
    expect(tokens.map((token) => secrets.redeem(token) !== null)).toEqual([true, true]);
  });
});

describe('browser session', () => {
  it('ends after a day without use, and always after 30 days', () => {
    const [idle, used] = [enter(), enter()];
    for (let day = 0; day < SESSION_MS / IDLE_MS; day += 1) {
      expect([day, secrets.session(used)?.who]).toEqual([day, 'page-2']);
      nowMs += IDLE_MS - 1;
    }
    expect(secrets.session(idle)).toBeNull();
    nowMs += SESSION_MS / IDLE_MS;
    expect(secrets.session(used)).toBeNull();
  });

  it('is replaced by a new one if it was unused longest', () => {
    const [first, second] = [enter(), enter()];
    for (let more = 0; more < 18; more += 1) enter();
    nowMs += 1;
    secrets.session(first);
    enter();
    expect([secrets.session(first)?.who, secrets.session(second)]).toEqual(['page-1', null]);
  });

  it('needs a second secret in a browser, but not in a program', () => {
    const page = secrets.redeem(secrets.newToken(), 'browser');
    const other = secrets.redeem(secrets.newToken(), 'browser');
    const secret = page?.secret ?? '';
    const keys = [undefined, '', secret, other?.key ?? '', page?.key ?? ''];
    expect(keys.map((key) => secrets.hasKey(secret, key))).toEqual([false, false, false, false, true]);
    expect(secrets.hasKey(enter() ?? '', undefined)).toBe(true);
    expect(secrets.hasKey('unknown', undefined)).toBe(false);
  });
});
