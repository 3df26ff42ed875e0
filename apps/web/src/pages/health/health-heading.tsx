import type { HealthView } from '@vivarium/contract';
import { shownStateOf } from '../../shared/health/findings.ts';
import { formatAge } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { useHealthTexts } from './en.ts';
import { headlineOf } from './headline.ts';
import { HealthToolbar } from './health-toolbar.tsx';

/** Returns the sentences of the heading. */
export function useHeadline(checks: HealthView | undefined): string[] {
  const t = useHealthTexts();
  const state = useStream(shownStateOf);
  const health = useStream((stream) => stream.health);
  return headlineOf(state, health, checks?.unchecked ?? [], t);
}

export function HealthHeading({ checks }: { readonly checks: HealthView | undefined }) {
  const t = useTranslate();
  const state = useStream(shownStateOf);
  const sentences = useHeadline(checks);
  return (
    <div className="heading">
      <h1 data-testid="health-verdict" data-state={state}>
        {sentences.join(t('between.sentences'))}
      </h1>
      <div className="row">
        {checks === undefined ? null : <CheckedAt atMs={checks.checkedAtMs} />}
        <HealthToolbar />
      </div>
    </div>
  );
}

function CheckedAt({ atMs }: { readonly atMs: number }) {
  const t = useTranslate();
  const tHealth = useHealthTexts();
  const age = useClockValue((nowMs) => formatAge(nowMs - atMs, t));
  return <span className="label unseen-on-phone">{tHealth('checkedAt', { age })}</span>;
}
