import { productOf, secretsOf } from '@vivarium/applications';
import type { Collector } from '../../engine/collector.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { applicationStates } from '../../facts/applications.ts';
import { localize } from './localize.ts';

/** Null if the dashboard has a single user, for whom nothing is masked. */
const secretsMasked: Collector<boolean | null> = {
  name: 'masks',
  cost: 'none',
  open: ({ masksSecrets }) => ({ everyMs: 1_000, read: () => ({ value: masksSecrets?.() ?? null }) }),
};

export const unmaskedSecrets = defineRule({
  id: 'unmasked-secrets',
  area: 'security',
  level: 'advice',
  title: localize((t) => t.unmaskedSecrets.title),
  when: '`serve` detects an application that may store keys or passwords, and `maskSecrets` is not set',
  isAboutDashboard: true,
  needs: { secretsMasked },
  uses: { applicationStates },
  check({ secretsMasked, applicationStates: all = [] }) {
    const holders = all.filter(({ application }) => secretsOf(application).length > 0);
    const [first] = holders;
    if (secretsMasked === null || first === undefined) return { isUnused: true };
    if (secretsMasked) return {};
    const names = [...new Set(holders.map(({ application }) => productOf(application).en))];
    const texts = localize((t) => t.unmaskedSecrets.found(names));
    return { findings: [{ ...aboutZnode(first.root), isSummary: true, texts, copy: 'maskSecrets: true' }] };
  },
});
