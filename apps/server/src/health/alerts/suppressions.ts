// Whatever holds an alert back must stay in view for as long as it does. This module builds the one list of such
// things, which Settings shows. A new way to suppress an alert needs a kind in `AlertSuppression`, and an entry here.

import { type AlertSuppression, type MaintenanceWindow, UNITS_NAMED_MAX } from '@vivarium/contract';
import type { RuleSetting } from '../engine/checks.ts';
import type { Mute } from '../engine/mutes.ts';
import { alertOf } from '../rule-settings.ts';

/** The sources of an ensemble's alert suppressions, other than its alert rules. */
export interface SuppressionSources {
  readonly windows: readonly MaintenanceWindow[];
  readonly mutes: readonly Mute[];
  /** IDs of the forgotten applications. */
  readonly forgotten: readonly string[];
  readonly readsInBackground: boolean;
  readonly hasMasks: boolean;
}

/**
 * Lists what users have muted or forgotten, followed by what the configuration holds back.
 * @param disabled the names of the alerts that are turned off
 */
export function listSuppressions(
  settings: readonly RuleSetting[],
  disabled: readonly string[],
  { windows, mutes, forgotten, readsInBackground, hasMasks }: SuppressionSources,
): AlertSuppression[] {
  return [
    ...windows.map((window): AlertSuppression => ({ kind: 'maintenance', window })),
    ...mutes.map((mute) => describeMute(mute, settings, hasMasks)),
    ...forgotten.map((id): AlertSuppression => ({ kind: 'forgotten', id })),
    ...disabled.map((name): AlertSuppression => {
      const title = settings.find(({ rule }) => alertOf(rule).name === name)?.rule.title;
      return { kind: 'disabled', rule: name, ...(title && { title }) };
    }),
    ...settings.flatMap(listAdjustments),
    ...(readsInBackground ? [] : [{ kind: 'backgroundOff' } as const]),
  ];
}

function describeMute(
  { id, mute, units = new Set() }: Mute,
  settings: readonly RuleSetting[],
  hasMasks: boolean,
): AlertSuppression {
  const [ruleId = id, ...subject] = id.split(' ');
  const rule = settings.find((each) => each.rule.id === ruleId)?.rule;
  // An application's units are named by znode values, which may have been masked since the mute was set.
  const isHidden = hasMasks && (rule === undefined || rule.area === 'applications');
  return {
    kind: 'mute',
    rule: rule === undefined ? ruleId : alertOf(rule).name,
    ...(rule && { title: rule.title }),
    id,
    about: subject.join(' ') || null,
    mute,
    units: { count: units.size, names: isHidden ? [] : [...units].slice(0, UNITS_NAMED_MAX) },
  };
}

/** Lists a longer delay, and any changed threshold, because some rules fire above theirs and some below. */
function listAdjustments({ rule, limit, alertAfterMs: forMs }: RuleSetting): AlertSuppression[] {
  if (forMs === null) return [];
  const { name, forMs: defaultMs } = alertOf(rule);
  const named = { rule: name, title: rule.title };
  const adjustments: AlertSuppression[] = [];
  if (forMs > defaultMs) adjustments.push({ kind: 'delay', ...named, forMs, defaultMs });
  if (limit !== null && rule.limit !== undefined && limit !== rule.limit)
    adjustments.push({ kind: 'limit', ...named, limit, defaultLimit: rule.limit });
  return adjustments;
}
