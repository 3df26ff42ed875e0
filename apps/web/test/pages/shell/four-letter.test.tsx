// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { askMembers, pipelineOf, wordOf } from '../../../src/pages/shell/four-letter.ts';
import { grepFilterOf } from '../../../src/pages/shell/grep.ts';
import { PageBench, refusal } from '../../page-bench.tsx';

it('prints the answers to a four-letter command although one member’s address is unknown', async () => {
  new PageBench().answers['/words'] = (query) =>
    query.get('member') === '2' ? refusal('NO_SUCH_MEMBER') : { raw: 'imok', reason: null };
  const answer = { parts: [expect.stringMatching(/imok$/)] };
  expect(await askMembers('ruok')).toMatchObject({ lines: [answer, answer, answer], blind: [] });
});

it.each([
  ['mntr', ['zk_watch_count\t3', 'zk_version\t3.9 (a)', 'zk_max_watch\t1']],
  ['mntr | grep watch', ['zk_watch_count\t3', 'zk_max_watch\t1']],
  [' mntr|grep -i WATCH | grep -v max ', ['zk_watch_count\t3']],
  ["mntr | grep -E 'count|version'", ['zk_watch_count\t3', 'zk_version\t3.9 (a)']],
  ['mntr | grep "max\\|9 (a"', ['zk_version\t3.9 (a)', 'zk_max_watch\t1']],
  ['mntr | grep nothing', []],
])('shows only the matching lines of each member for %s', async (line, shown) => {
  const raw = 'zk_watch_count\t3\nzk_version\t3.9 (a)\nzk_max_watch\t1\n';
  new PageBench().answers['/words'] = () => ({ raw, reason: null });
  expect(wordOf(line)).toBe('mntr');
  const { lines } = await askMembers('mntr', grepFilterOf(pipelineOf(line)) ?? undefined);
  expect(String(lines[0]?.parts[0]).split('\n').slice(1)).toEqual(shown);
});

it.each(['| head', '| grep', '| grep a b', '| grep -c a', '| grep -E (', '| grep a |', '| grep [[:digit:]]'])(
  'refuses the pipeline "%s"',
  (pipeline) => expect(grepFilterOf(pipeline)).toBeNull(),
);
