// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { useSessionPage } from '../../../src/pages/sessions/use-session-page.ts';
import { PageBench, settle } from '../../page-bench.tsx';

function Search({ text }: { readonly text: string }) {
  useSessionPage(text, {}, new Map());
  return null;
}

it.each([
  ['0x100001ca5eb0000', true],
  ['0x1000', true],
  ['100001ca', true],
  ['2181', false],
  ['orders', false],
])('searches the owners of ephemeral znodes for "%s": %s', async (q, withOwners) => {
  const bench = new PageBench();
  await bench.show(<Search text={q} />);
  await settle();
  expect(bench.posts).toContainEqual(['/sessions/page', expect.objectContaining({ q, withOwners })]);
});
