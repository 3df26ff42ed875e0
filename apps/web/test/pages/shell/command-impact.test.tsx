// @vitest-environment happy-dom

import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { changeOf } from '../../../src/pages/shell/command-impact.ts';
import { cutValueOf } from '../../../src/pages/shell/cut-value.ts';
import { isRunning, runLines, shell } from '../../../src/pages/shell/shell-store.ts';
import { EntryView } from '../../../src/pages/shell/transcript.tsx';
import { impactOf } from '../../shared/impact/impact-of.ts';

const initial = shell.get();
const both = (text: string) => ({ en: text, zh: text });
const done = {
  session: 's',
  lines: [],
  cut: null,
  exitCode: 0,
  code: null,
  terminalOnly: null,
  watches: false,
};
const settled = () => act(() => expect.poll(() => shell.get().entries.some(isRunning)).toBe(false));

afterEach(() => {
  cleanup();
  shell.set(initial);
  vi.unstubAllGlobals();
});

/** Types lines while the meaning of each znode has this risk, and returns the lines that reach the server. */
async function type(risk: string | null, ...lines: string[]): Promise<string[]> {
  const sent: string[] = [];
  const ifDeleted = { risk, text: both('The topic is lost.') };
  const own = {
    name: both('Kafka'),
    text: both('Kafka: a topic.'),
    ifDeleted,
    ifChanged: ifDeleted,
    command: null,
  };
  const impact = risk === 'harmful' ? impactOf({ own }, 'delete') : impactOf({ own });
  vi.stubGlobal('fetch', async (_: unknown, { body }: RequestInit) => {
    if (typeof body !== 'string') return risk === null ? Response.error() : Response.json(impact);
    sent.push(JSON.parse(body).line);
    return Response.json(done);
  });
  runLines(lines);
  await settled();
  for (const entry of shell.get().entries) render(<EntryView entry={entry} onWrite={() => {}} />);
  return sent;
}

it.each([
  ['delete -v 3 /a', { path: '/a', change: 'delete' }],
  ['deleteall "/a b" -b 10', { path: '/a b', change: 'delete' }],
  ["  set -s '/a' /value", { path: '/a', change: 'save' }],
  ['setAcl /a world:anyone:r', { path: '/a', change: 'acl' }],
  ['setAcl -R /a world:anyone:r', { path: '/a', change: 'aclBelow' }],
  ['get /a', null],
  ['delete', null],
])('finds the znode that the shell command %s changes', (line, change) => {
  expect(changeOf(line)).toEqual(change);
});

it('holds a shell command that harms an application, and those after it, until it is confirmed', async () => {
  const sent = await type('harmful', 'delete /brokers/topics/t', 'ls /');
  expect(sent).toEqual([]);
  expect(screen.getByTestId('meaning-note').textContent).toContain('The topic is lost.');
  expect(screen.getByTestId('not-run').textContent).toContain('ls /');
  fireEvent.click(screen.getByText('Run anyway'));
  await settled();
  expect(sent).toEqual(['delete /brokers/topics/t']);
});

it('holds a shell command if the meaning of its znode is unknown', async () => {
  expect(await type(null, 'delete /a')).toEqual([]);
  expect(screen.getByTestId('meaning-note').textContent).toContain('Vivarium will assume that it is in use.');
});

it('runs a shell command at once if the application creates the znode again, and shows its meaning', async () => {
  expect(await type('rebuilt', 'delete /controller')).toEqual(['delete /controller']);
  expect(screen.getByTestId('meaning-note').textContent).toContain('Kafka: a topic.');
});

it('holds a shell command that would drop words of its value, until it is confirmed', async () => {
  const line = 'set /app/db {"port": 5432}';
  const sent = await type('rebuilt', line);
  expect(sent).toEqual([]);
  expect(screen.getByTestId('confirmation').textContent).toContain('Only “{"port":” would be used');
  fireEvent.click(screen.getByText('Run anyway'));
  await settled();
  expect(sent).toEqual([line]);
});

it.each([
  'set /a VALUE',
  'set -v -1 /a VALUE -s',
  'set -sv 3 "/a b" -- VALUE',
  'create -t 500 /a VALUE',
  'create -e /a VALUE world:anyone:r',
])('finds a value in `%s` cut only if it has several words and no quotes', (form) => {
  const cutOf = (value: string) => cutValueOf(form.replace('VALUE', value));
  expect(['a b', 'a: 1, b: 2', '"{"a":1}"'].map(cutOf)).toEqual(['a', 'a:', '{']);
  expect(['a', '"a b"', `'{"a": 1}'`, '{"a":1}', '""'].map(cutOf)).toEqual(Array(5).fill(null));
});

it.each([
  ['create /a x # the default', 'starts a comment only at the beginning'],
  ['create /a # no data', 'starts a comment only at the beginning'],
  ['set /a x #old', 'starts a comment only at the beginning'],
  ['create /a two words', 'the next word would be read as the ACL'],
  ['create /a x world:anyone:r more', 'would be ignored'],
])('says what would happen to the extra words of `%s`', async (line, words) => {
  expect(await type('rebuilt', line)).toEqual([]);
  expect(screen.getByTestId('confirmation').textContent).toContain(words);
});
