import { expect, it } from 'vitest';
import { rootsOf } from '../../../src/writes/jobs/job-paths.ts';

it.each(['/to', '/team/x', '/a/b/c/d'])(
  'joins the many roots of a move to %s no higher than their folders',
  (target) => {
    const paths = ['/src', target].flatMap((top) =>
      Array.from({ length: 300 }, (_, index) => `${top}/n${index}`),
    );
    expect(rootsOf(paths).sort()).toEqual(['/src', target].sort());
  },
);
