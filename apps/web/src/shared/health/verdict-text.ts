import type { HealthVerdict } from '@vivarium/contract';
import type { Translate } from '../i18n/language.ts';
import type { FindingTranslate } from './en.ts';
import type { ShownState } from './findings.ts';

/** Whether so much could not be checked that the heading counts the checks in place of saying "Healthy". */
const isPartial = ({ state, isPartial }: HealthVerdict): boolean => state === 'healthy' && isPartial === true;

/** Returns the verdict as one sentence. */
export function stateText(
  state: ShownState,
  verdict: HealthVerdict | undefined,
  ft: FindingTranslate,
): string {
  if (state === 'healthy' && verdict !== undefined && isPartial(verdict))
    return ft('state.partial', {
      n: verdict.passed,
      all: verdict.passed + verdict.unchecked + verdict.pending,
    });
  if (state === 'checking' && verdict?.pending === 0) return ft('state.unconfirmed');
  return ft(`state.${state}`, { n: (state === 'now' ? verdict?.now : verdict?.soon) ?? 0 });
}

/** Says what the verdict rests on: "22 checks passed, 3 could not be checked". */
export function countsText(verdict: HealthVerdict, ft: FindingTranslate, t: Translate): string {
  return (['passed', 'unchecked', 'pending', 'muted'] as const)
    .filter((name) => (name === 'passed' ? !isPartial(verdict) : verdict[name] > 0))
    .map((name) => ft(name, { n: verdict[name] }))
    .join(t('between.clauses'));
}
