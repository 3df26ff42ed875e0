import { type Report, reportsOf, type Symptom, type SymptomKind } from '@vivarium/applications';
import type { FindingLevel } from '@vivarium/contract';
import type { ApplicationState } from '../../../features/applications/tracker/state.ts';
import { findingKey, RULE_IDS, ruleOf } from '../../../features/applications/views/problems.ts';
import {
  describeEnsembleAt,
  EXPIRY_LATE_MS,
  ensembleAt,
  USUAL_TIMEOUT_MS,
} from '../../../source/ensemble/ensemble-at.ts';
import type { EnsemblePast } from '../../../source/ensemble/ensemble-past.ts';
import { defineRule, type Found, type Outcome, type Rule, type RuleContext } from '../../engine/rule.ts';
import { applicationStates, gapsOf } from '../../facts/applications.ts';
import { ensemblePast } from '../../facts/ensemble-past.ts';
import { say } from './say.ts';

/** Returns a report as a finding about its application. */
export function foundOf(state: ApplicationState, report: Report): Found {
  const { id, root } = state;
  const { level, words, sinceMs, copy, value } = report;
  const key = findingKey(state, report);
  return {
    subject: { kind: 'znode', name: root, application: id },
    link: { page: 'applications', search: { app: id } },
    level,
    words,
    sinceMs,
    ...(key === undefined ? {} : { key }),
    ...(copy === undefined ? {} : { copy }),
    ...(value === undefined ? {} : { value }),
  };
}

interface Check {
  /** The applications that the rule is about. */
  readonly states: readonly ApplicationState[];
  readonly symptomsOf: (state: ApplicationState) => readonly Symptom[];
  readonly holdMsOf?: (symptom: Symptom, state: ApplicationState) => number;
  readonly report?: (state: ApplicationState, lasting: readonly Symptom[]) => Found[];
}

/** Reports the symptoms that have lasted. One that has not yet is a gap, so that the rule does not pass either. */
export function checkSymptoms(
  { states, symptomsOf, holdMsOf, report }: Check,
  { nowMs, waitMs }: RuleContext,
): Outcome {
  if (states.length === 0) return { isUnused: true };
  const found: Found[] = [];
  const gaps = gapsOf(states);
  for (const state of states) {
    const all = symptomsOf(state);
    const lasting = all.filter(
      (each) => state.readAtMs - each.sinceMs >= (holdMsOf?.(each, state) ?? waitMs(each.holdMs)),
    );
    const [brief] = lasting.length > 0 ? [] : reportsOf(state, all.slice(0, 1), nowMs);
    if (brief !== undefined)
      gaps.push({ reason: say((t, language) => t.notLong(brief.words[language].text)) });
    if (lasting.length === 0) continue;
    found.push(
      ...(report?.(state, lasting) ?? reportsOf(state, lasting, nowMs).map((each) => foundOf(state, each))),
    );
  }
  return { found, gaps };
}

/** Whether an application can have this kind of symptom at all. */
const APPLIES: Readonly<Record<SymptomKind, (state: ApplicationState) => boolean>> = {
  gone: () => true,
  noLeader: ({ model }) => (model.leaders?.length ?? 0) > 0,
  leaderChanges: ({ model }) => (model.leaders?.length ?? 0) > 0,
  unitsDown: ({ model }) => model.units?.some(({ needs }) => needs !== 'provider') === true,
  noProvider: ({ model }) => model.units?.some(({ needs }) => needs === 'provider') === true,
  copiesMissing: ({ model }) => model.units?.some(({ needs }) => needs !== 'provider') === true,
  backlog: ({ model }) => model.backlogs !== undefined,
  failoverOff: ({ application }) => application.words.en.advice.failoverOff !== undefined,
  own: ({ model }) => model.problems !== undefined,
};

/** The symptoms that a lost session can cause. */
const OF_SESSIONS: readonly SymptomKind[] = [
  'gone',
  'noLeader',
  'leaderChanges',
  'unitsDown',
  'noProvider',
  'copiesMissing',
];

/** Adds what ZooKeeper did before a problem began, unless it may have begun before the application was first read. */
function withEnsemble(report: Report, { leftAtMs }: ApplicationState, past: EnsemblePast): Report {
  const { sinceMs, words } = report;
  const isLongWatched = sinceMs - past.fromMs > USUAL_TIMEOUT_MS + EXPIRY_LATE_MS;
  if (!isLongWatched && ![...leftAtMs.values()].some((atMs) => atMs >= past.fromMs && atMs <= sinceMs))
    return report;
  const { en, zh } = describeEnsembleAt(ensembleAt(past, sinceMs)).text;
  return {
    ...report,
    words: {
      en: { ...words.en, evidence: `${words.en.evidence} When it began: ${en}` },
      zh: { ...words.zh, evidence: `${words.zh.evidence}问题开始时：${zh}` },
    },
  };
}

function sharedRule(kind: SymptomKind, level: FindingLevel, when: string): Rule {
  const id = RULE_IDS[kind];
  const symptomsOf = ({ symptoms }: ApplicationState) => symptoms.filter((each) => each.kind === kind);
  return defineRule({
    id,
    level,
    title: say((t) => t.titles[kind]),
    when,
    // The symptom has lasted already.
    alert: { forMs: 0, calmMs: 60_000 },
    needs: { applicationStates },
    uses: { ensemblePast },
    check({ applicationStates: all, ensemblePast: past }, context) {
      const isChecked = (state: ApplicationState): boolean =>
        ruleOf(state, kind) === id && (APPLIES[kind](state) || symptomsOf(state).length > 0);
      const report: Check['report'] = (state, lasting) =>
        reportsOf(state, lasting, context.nowMs).map((each) =>
          foundOf(
            state,
            past !== undefined && OF_SESSIONS.includes(kind) ? withEnsemble(each, state, past) : each,
          ),
        );
      return checkSymptoms({ states: all.filter(isChecked), symptomsOf, report }, context);
    },
  });
}

/** The rules over the model that every application shares. Most urgent first. */
export const SHARED_RULES: readonly Rule[] = [
  sharedRule('gone', 'now', 'no process of an application is live for 30 s; after 7 days it is advice'),
  sharedRule('noLeader', 'now', 'an application has no leader, such as a master or a primary, for 30 s'),
  sharedRule(
    'unitsDown',
    'now',
    'a shard, partition, table, service or job has no leader or no working copy for 30 s',
  ),
  sharedRule('noProvider', 'now', 'a service has consumers but no matching provider for 30 s'),
  sharedRule(
    'leaderChanges',
    'now',
    "an application's leader changes again and again among the same processes within 10 min",
  ),
  sharedRule('own', 'soon', 'an application shows a fault that only it can have'),
  sharedRule('copiesMissing', 'soon', 'the same copy of a shard, partition or table does not work for 5 min'),
  sharedRule(
    'backlog',
    'soon',
    "an application's queue or lag is stopped, old, above its limit for 2 min, or grows for 5 min",
  ),
  sharedRule('failoverOff', 'soon', "an application's automatic failover or recovery is switched off"),
];
