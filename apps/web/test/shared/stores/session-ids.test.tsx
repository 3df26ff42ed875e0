// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { useSessionId } from '../../../src/shared/stores/session-ids.ts';
import { PageBench, settle, textOf } from '../../page-bench.tsx';

it('shows ids or distinct placeholders, and an alias at no time', async () => {
  const rendered: string[] = [];
  function Sessions() {
    const text = ['s-00000001', 's-00000002', 's-00000003'].map(useSessionId()).join(', ');
    rendered.push(text);
    return <p data-testid="ids">{text}</p>;
  }
  const bench = new PageBench();
  bench.answers['/sessions/ids'] = () => ({ ids: ['0x100001ca5eb0000', null, null] });
  await bench.show(<Sessions />);
  await settle();
  expect(textOf('ids')).toBe('0x100001ca5eb0000, ID unavailable (#1), ID unavailable (#2)');
  expect(rendered.join()).not.toContain('s-0');
});
