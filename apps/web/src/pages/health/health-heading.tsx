import type { HealthView } from '@vivarium/contract';
import { shownStateOf } from '../../shared/health/findings.ts';
import { formatAge } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { useHealthTexts } from './en.ts';
import { headlineOf } from './headline.ts';
import css from './health.module.css';
import { HealthToolbar } from './health-toolbar.tsx';

export function HealthHeading({ checks }: { readonly checks: HealthView | undefined }) {
  const t = useTranslate();
  const tHealth = useHealthTexts();
  const state = useStream(shownStateOf);
  const health = useStream((stream) => stream.health);
  const [first, ...rest] = headlineOf(state, health, checks?.unchecked ?? [], tHealth);
  return (
    <div className={`heading ${css.heading}`}>
      <h1 data-testid="health-verdict" data-state={state}>
        <strong>{first}</strong>
        {rest.map((sentence) => t('between.sentences') + sentence)}
      </h1>
      <div className={css.tools}>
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
  return <span className={`unseen-on-phone ${css.checkedAt}`}>{tHealth('checkedAt', { age })}</span>;
}
