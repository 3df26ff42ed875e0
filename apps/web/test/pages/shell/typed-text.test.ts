import { afterEach, beforeEach, expect, it, vi } from 'vitest';

async function loadPage() {
  vi.resetModules();
  return (await import('../../../src/pages/shell/typed-text.ts')).typedText;
}

const stored = new Map<string, string>();
let page: EventTarget;
const mayLeave = (): boolean => page.dispatchEvent(new Event('beforeunload', { cancelable: true }));

beforeEach(() => {
  stored.clear();
  page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => void stored.set(key, value),
    removeItem: (key: string) => void stored.delete(key),
  });
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.resetModules();
});

it('keeps unsent commands through a reload, until they are sent', async () => {
  const text = '# set up\ncreate /a "one\ntwo"\n';
  (await loadPage()).set(text);
  const reloaded = await loadPage();
  expect(reloaded.get()).toBe(text);
  reloaded.set('');
  expect((await loadPage()).get()).toBe('');
});

it.each([
  'ls /\naddauth digest ann:secret',
  '#addauth digest ann:secret',
  '"addauth" digest "ann:\nsecret"',
  'addAuth digest ann:secret',
  'setAcl /a auth:ann:secret:cdrwa',
  'create /a x digest:ann:secret:r',
])('never stores the password in %j, and asks before the page is left', async (text) => {
  const typed = await loadPage();
  for (let end = 1; end <= text.length; end += 1) {
    typed.set(text.slice(0, end));
    expect([...stored.values()].join()).not.toMatch(/ann:/);
  }
  expect(mayLeave()).toBe(false);
  typed.set('');
  expect(mayLeave()).toBe(true);
});
