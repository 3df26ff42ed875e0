import { type JobState, type JobView, SKIP_COUNTS } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { translate } from '../../../src/shared/i18n/message.ts';
import { en } from '../../../src/shared/jobs/en.ts';
import { countName, jobsHeading, jobTitle, reportedCounts } from '../../../src/shared/jobs/job-labels.ts';

const job = (state: JobState, code?: string): JobView =>
  ({ state, fault: code === undefined ? null : { code, meaning: '', next: '' } }) as JobView;
const heading = (...jobs: JobView[]): string => jobsHeading(jobs, translate(en)).join(' ');

it('counts waiting jobs above the list of changes', () => {
  const held = job('waiting', 'APPROVAL_NEEDED');
  expect(heading(job('done'))).toBe('No jobs are running.');
  expect(heading(held, held)).toBe('2 jobs are waiting for approval.');
  expect(heading(held, job('waiting', 'CONNECTIONLOSS'), job('running'))).toBe(
    '1 job is waiting for approval. 1 job is waiting for the ensemble. 1 job is running.',
  );
});

it.each([
  ['cleanup', null, 'selection', 'Delete the selected znodes under /a/b'],
  ['cleanup', null, null, 'Clean up under /a/b'],
  ['import', '/a/b', 'comparison:test: /c', 'Apply differences from test: /c to /a/b'],
  ['import', '/a/b', null, 'Import a file into /a/b'],
  ['move', '/a/c', null, 'Rename /a/b to c'],
  ['move', '/c/b', null, 'Move /a/b to /c/b'],
])(
  'titles a job %s with the target %s and the query %s as what the user did',
  (kind, target, query, title) => {
    expect(jobTitle({ kind, path: '/a/b', target, query } as JobView, translate(en))).toBe(title);
  },
);

it.each(Object.values(SKIP_COUNTS))('does not call a znode ephemeral that counts as %s', (reason) => {
  const labelsOf = (skipped: number): string[] =>
    reportedCounts([
      ['skipped', skipped],
      [reason, 3],
    ]).map(([name, n]) => `${n} ${countName(name, translate(en), n)}`);
  const own = expect.stringMatching(/^3 skipped \((?!ephemeral)/);
  expect(labelsOf(3)).toEqual([own]);
  expect(labelsOf(5)).toEqual(['2 skipped (ephemeral)', own]);
});

it('lists the counts of skipped znodes together, after the others', () => {
  const names = ['skippedBinary', 'changed', 'skippedEncoded', 'kept'];
  const reported = reportedCounts(names.map((name) => [name, 1]));
  expect(reported.map(([name]) => name)).toEqual(['changed', 'kept', 'skippedBinary', 'skippedEncoded']);
});
