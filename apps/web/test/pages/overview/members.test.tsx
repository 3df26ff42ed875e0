// @vitest-environment happy-dom
import type { EnsembleView, Finding, MemberView, VerdictView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { OverviewVerdict } from '../../../src/pages/overview/attention/overview-verdict.tsx';
import { EnsemblePane } from '../../../src/pages/overview/ensemble-pane.tsx';
import { MemberStrip } from '../../../src/pages/overview/member-strip.tsx';
import { PageBench, report } from '../../page-bench.tsx';
import { ensemble, lost, member } from '../ensemble/members.ts';

const texts = (selector: string) => [...document.querySelectorAll(selector)].map((each) => each.textContent);
const { members, standing } = ensemble();
const KILLED: Partial<MemberView> = { thread: 'killed', lagTxns: 7 };
/** zk-1 is down, and zk-3 lags behind the leader zk-2. */
const WEAKENED = ensemble({
  members: members.with(0, member(1, KILLED)).with(2, member(3, { lagTxns: 12 })),
  standing: { ...standing, verdict: { ...standing.verdict, inStep: 2 } as VerdictView },
});

it('the heading of the Overview counts the members that serve, and says when that is outdated', async () => {
  await new PageBench().show(<OverviewVerdict problems={[]} />);
  expect(texts('h1')).toEqual(['All 4 members are serving.']);
  report({ ensemble: WEAKENED });
  expect(texts('h1')).toEqual(['zk-1 is down. 3 of 4 members are serving.']);
  report({ link: { state: 'stale' } });
  expect(texts('h1')).toEqual(['Last known: 3 of 4 members are serving.']);
});

it('the heading of the Overview counts the applications that need attention', async () => {
  const about = (application: string) => ({ level: 'soon', subject: { application } }) as Finding;
  await new PageBench().show(<OverviewVerdict problems={['dubbo:/', 'dubbo:/', 'solr:/'].map(about)} />);
  expect(texts('h1')).toEqual(['All 4 members are serving. 2 applications need attention.']);
});

it.each<[string, Partial<EnsembleView>]>([
  ['3 of 4 members are serving.', { members: members.with(1, member(2, { ...KILLED, mode: 'leader' })) }],
  [
    'No quorum: zk-1 is down. Clients cannot read or write.',
    {
      members: [member(1, KILLED), member(2), member(4, { ...KILLED, role: 'observer' })],
      standing: lost().standing,
    },
  ],
  [
    'No quorum: zk-1 is down. Clients cannot write.',
    {
      members: [member(1, KILLED), member(2, { mode: 'read-only', phase: null })],
      standing: lost().standing,
    },
  ],
  [
    'No leader: the voters have not agreed on a leader. Clients cannot read or write.',
    {
      standing: {
        ...lost().standing,
        verdict: { ...lost().standing.verdict, kind: 'electing' } as VerdictView,
      },
    },
  ],
])('the heading of the Overview ends with "%s"', async (sentence, facts) => {
  await new PageBench().show(<OverviewVerdict problems={[]} />);
  report({ ensemble: ensemble(facts) });
  expect(texts('h1')[0]?.slice(-sentence.length)).toBe(sentence);
});

it('the Overview lists the mode of each member, and the lag of those that answer', async () => {
  await new PageBench().show(<EnsemblePane ensemble={WEAKENED} />);
  expect(texts('tbody tr > :nth-child(2)')).toEqual(['Down', 'Leader', 'Followerlag 12 txns', 'Observer']);
  expect(document.querySelector('tbody a')?.getAttribute('href')).toMatch(/ensemble\?member=(%22)?1/);
});

it('the Overview on a phone shows the leader, the members that are down, and the lag of the others', async () => {
  await new PageBench().show(<MemberStrip ensemble={WEAKENED} />);
  expect(texts('li span:last-child')).toEqual(['Down', 'Leader', 'lag 12 txns', 'in sync']);
});
