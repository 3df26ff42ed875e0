import { englishReason } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { describeProblem, enProblems, type ProblemKind, zhProblems } from '../src/index.ts';

const context = { server: 'zk1:2181', explain: englishReason };

it('names no flag or YAML key in advice for the connection form', () => {
  for (const texts of [enProblems, zhProblems])
    for (const kind of Object.keys(texts) as ProblemKind[]) {
      const { fix } = describeProblem(texts, { kind, about: 'x' }, { ...context, place: 'form' });
      expect(fix, kind).not.toMatch(/\b(?:tls|kerberos)\.\w|--[a-z]+-[a-z]|configuration file|配置文件/);
    }
});

it('names the server that a jump host cannot reach', () => {
  const reason = { code: 'notForwarded', at: 'zk1:2181', jumpHost: 'jump', said: 'refused' } as const;
  const { cause } = describeProblem(
    enProblems,
    { kind: 'notForwarded', about: '', reason },
    { ...context, place: 'flags' },
  );
  expect(cause).toBe('The jump host jump could not connect to zk1:2181 (“refused”).');
});

it.each(['clientCertificate', 'closed'] as const)(
  'says when the client certificate expired, for %s',
  (kind) => {
    for (const texts of [enProblems, zhProblems]) {
      const causeOf = (about: string) =>
        describeProblem(texts, { kind, about }, { ...context, place: 'form' }).cause;
      expect(causeOf('2020-02-03T04:05:00.000Z')).toContain('2020-02-03 04:05 UTC');
      expect(causeOf('certificate required')).not.toMatch(/expired|过期/);
    }
  },
);
