// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { askMembers } from '../../../src/pages/shell/four-letter.ts';
import { PageBench, refusal } from '../../page-bench.tsx';

it('prints the answers to a four-letter command although one member’s address is unknown', async () => {
  new PageBench().answers['/words'] = (query) =>
    query.get('member') === '2' ? refusal('NO_SUCH_MEMBER') : { raw: 'imok', cause: null, reason: null };
  const answer = { parts: [expect.stringMatching(/imok$/)] };
  expect(await askMembers('ruok')).toMatchObject({ lines: [answer, answer, answer], blind: [] });
});
