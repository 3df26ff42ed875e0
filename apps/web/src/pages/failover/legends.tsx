import { useTranslate } from '../../shared/i18n/language.ts';
import { ROLES } from '../../shared/member/appearance.ts';
import bandCss from '../../shared/member/band.module.css';
import type { FailoverChartData } from './chart.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';

const SIGNS = {
  proposal: <path d="M6 1.5 10.5 6 6 10.5 1.5 6z" fill="var(--leader)" />,
  ack: <circle cx="6" cy="6" r="3" fill="none" stroke="var(--follower)" strokeWidth="1.5" />,
  commit: <path d="M6 1.5v9" stroke="var(--edge)" strokeWidth="2.4" />,
  inform: <path d="M2 2 11 6 2 10z" fill="var(--observer)" />,
  vote: <path d="M0 5.5h6v-3L12 6 6 9.5v-3H0z" fill="var(--ink)" />,
};
const MESSAGES = Object.keys(SIGNS) as (keyof typeof SIGNS)[];

/** Legend for the symbols of the messages that travel between members in the ring diagram. */
export function MessageLegend() {
  const t = useTranslate();
  return (
    <details className="label">
      <summary>{t('legend.label')}</summary>
      <ul className={`row ${css.legend}`}>
        {MESSAGES.map((message) => (
          <li key={message}>
            <svg viewBox="0 0 12 12" width="12" height="12" aria-hidden="true">
              {SIGNS[message]}
            </svg>
            {t(`legend.${message}`)}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Legend for the faults in view, which are often too short to carry their labels. */
export function LaneLegend({ chart: { lanes } }: { readonly chart: FailoverChartData }) {
  const t = useTranslate();
  const states = new Set(lanes.flatMap(({ bands }) => bands.map(({ state }) => state)));
  const faults = [...states].filter((state) => !ROLES.includes(state) && state !== 'standalone').sort();
  return (
    <ul className={`label row ${css.legend}`} aria-hidden="true">
      {faults.map((state) => (
        <li key={state} data-label={t(`glyph.${state}`)}>
          <i className={`${bandCss.band} ${css.swatch}`} data-state={state} />
        </li>
      ))}
    </ul>
  );
}

/** Legend for Zab's phases, which are often too short to carry their labels. */
export function PhaseLegend({ hasArrows }: { readonly hasArrows: boolean }) {
  const t = useFailoverTexts();
  return (
    <ul className={`label row ${css.legend}`} aria-label={t('legend')}>
      {(['looking', 'discovery', 'syncing'] as const).map((state) => (
        <li key={state}>
          <i className={`${bandCss.band} ${css.swatch}`} data-state={state} />
          {t(`legend.${state}`)}
        </li>
      ))}
      {hasArrows ? <li>{t('legend.vote')}</li> : null}
    </ul>
  );
}
