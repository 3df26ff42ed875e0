// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { connectionQuery } from '../../../src/shared/api/connection.ts';
import { useConnection } from '../../../src/shared/connection/use-connection.ts';
import { PageBench, textOf } from '../../page-bench.tsx';

const withTap = (state: string) => ({ dataSources: [{ name: 'observer-tap', state }] });

it('shows the current data sources, even if another page has cached older ones', async () => {
  const bench = new PageBench();
  bench.answers['/connections'] = () => withTap('waiting');
  await bench.queries.fetchQuery(connectionQuery);
  bench.answers['/connections'] = () => withTap('on');
  function TapState() {
    return <p data-testid="tap">{useConnection().data?.dataSources[0]?.state}</p>;
  }
  await bench.show(<TapState />);
  expect(textOf('tap')).toBe('on');
});
