import type { HealthVerdict } from '@vivarium/contract';
import type { FindingTranslate } from './en.ts';
import type { ShownState } from './findings.ts';

/** Whether so much could not be checked that the heading counts the checks in place of saying "Healthy". */
const isPartial = ({ state, isPartial }: HealthVerdict): boolean => state === 'healthy' && isPartial === true;

/** Returns the verdict as one sentence. */
export function stateText(
  state: ShownState,
  verdict: HealthVerdict | undefined,
  t: FindingTranslate,
): string {
  if (state === 'healthy' && verdict !== undefined && isPartial(verdict))
    return t('state.partial', {
      n: verdict.passed,
      all: verdict.passed + verdict.unchecked + verdict.pending,
    });
  if (state === 'checking' && verdict?.pending === 0) return t('state.unconfirmed');
  return t(`state.${state}`, { n: (state === 'now' ? verdict?.now : verdict?.soon) ?? 0 });
}
