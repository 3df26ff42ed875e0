// @vitest-environment happy-dom
import { queryOptions, useQuery } from '@tanstack/react-query';
import type { Change } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { changeEmitter } from '../../../src/shared/stores/changes.ts';
import { useFollowedQuery } from '../../../src/shared/stores/followed-query.ts';
import { PageBench, settle, textOf } from '../../page-bench.tsx';

/** The ways in which the stream reports that the server's state is `path`. */
const REPORTS: Readonly<Record<string, (path: string) => Change>> = {
  carried: (path) => ({ kind: 'listing', path }),
  announced: () => ({ kind: 'fileProblems', fileProblems: [] }),
  missed: () => ({ kind: 'reread' }),
};
const STEPS = [...Object.keys(REPORTS), 'response'];
const ORDERS = STEPS.flatMap((a) => STEPS.flatMap((b) => Object.keys(REPORTS).map((c) => [a, b, c])));

it.each(ORDERS)('a followed query ends with the newest state after: %s, %s, %s', async (...steps) => {
  let state = '/';
  const responses: (() => void)[] = [];
  const query = queryOptions({
    queryKey: ['followed'],
    queryFn: () => new Promise<string>((resolve) => responses.push(resolve.bind(null, state))),
  });
  function Reader() {
    useFollowedQuery(query, {
      update: (change, known) => (change.kind === 'listing' ? known && change.path : undefined),
      isOutdatedBy: ({ kind }) => kind === 'fileProblems',
    });
    return <p data-testid="state">{useQuery(query).data}</p>;
  }
  await new PageBench().show(<Reader />);
  while (steps.length + responses.length > 0) {
    const report = REPORTS[steps.shift() ?? 'response'];
    if (report === undefined) responses.pop()?.();
    else {
      state += 'x';
      changeEmitter.emit(report(state));
    }
    await settle();
  }
  expect(textOf('state')).toBe(state);
});
