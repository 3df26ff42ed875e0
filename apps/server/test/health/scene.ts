import { plain } from '@vivarium/base';
import type { FindingLevel, HealthView, MuteView } from '@vivarium/contract';
import { CheckRunner, type RuleResult, type RuleSetting } from '../../src/health/engine/checks.ts';
import type { MissingData } from '../../src/health/engine/collector.ts';
import { healthOf } from '../../src/health/engine/health-view.ts';
import { defineRule, type FindingDraft } from '../../src/health/engine/rule.ts';
import { aboutEnsemble, aboutMember } from '../../src/health/engine/subjects.ts';
import { member } from './rule-bench.ts';

/** A finding that a test makes a rule report. */
export type Staged = FindingDraft & { readonly rule: string };

export interface Moment {
  readonly findings?: readonly Staged[];
  /** By the id of the rule. */
  readonly gaps?: Readonly<Record<string, readonly MissingData[]>>;
  /** Ids of findings. */
  readonly muted?: readonly string[];
}

const MUTE: MuteView = { reason: 'known', who: 'ann', atMs: 0, untilMs: 1 };

/** Returns a finding about the member with the id `about`, or about the ensemble of three. */
export function staged(rule: string, about?: number, more: Partial<FindingDraft> = {}): Staged {
  const text = [rule, about && `on zk-${about}`].filter(Boolean).join(' ');
  const findingText = { text, evidence: 'Seen.', source: 'srvr', consequence: 'Bad.', fix: `Mend ${rule}.` };
  const subject =
    about === undefined ? aboutEnsemble([1, 2, 3].map((id) => member(id))) : aboutMember(member(about));
  return {
    rule,
    ...subject,
    texts: { en: findingText, zh: { ...findingText, text: `${text} 出错` } },
    ...more,
  };
}

/** Rules with real ids that report what the test says, and the engine's view of them. */
export class Scene {
  readonly #checks: CheckRunner;
  #moment: Moment = {};

  /** @param rules settings by the rule's id; by default a rule has the level now and alerts after a minute */
  constructor(
    rules: Readonly<Record<string, Partial<RuleSetting> & { readonly level?: FindingLevel }>>,
    waitMaxMs?: number,
  ) {
    const settings = Object.entries(rules).map(([id, { level = 'now', ...setting }]) => {
      const check = () => ({
        findings: (this.#moment.findings ?? []).filter(({ rule }) => rule === id),
        gaps: this.#moment.gaps?.[id] ?? [],
      });
      const rule = defineRule({ id, area: null, level, title: plain(id), when: '', needs: {}, check });
      return { rule, limit: null, alertAfterMs: 60_000, ...setting };
    });
    this.#checks = new CheckRunner(settings, waitMaxMs);
  }

  static of(...ids: string[]): Scene {
    return new Scene(Object.fromEntries(ids.map((id) => [id, {}])));
  }

  at(nowMs: number, moment: Moment): { results: readonly RuleResult[]; view: HealthView } {
    this.#moment = moment;
    // The staged rules read the moment, which is no fact.
    this.#checks.expireAll();
    const results = this.#checks.step(() => ({}), nowMs);
    const muteOf = (id: string) => (moment.muted?.includes(id) ? MUTE : null);
    const health = healthOf({ results, muteOf, isUnreachable: false });
    return { results, view: { ...health, checkedAtMs: nowMs, coverage: [] } };
  }
}
