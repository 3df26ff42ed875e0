import { Link } from '@tanstack/react-router';
import type { DataSourceView } from '@vivarium/contract';
import { useExplain } from '../i18n/language.ts';
import { here } from '../wire/address.ts';
import css from './data-source-chips.module.css';
import { useConnectionTexts } from './en.ts';
import { stateName } from './source-state.ts';
import { useConnection } from './use-connection.ts';
import { whyNotOn } from './why-not-on.ts';

/** Lists the data sources and their states. The dashboard shows only values that one of these sources provides. */
export function DataSourceChips() {
  const ct = useConnectionTexts();
  const explain = useExplain();
  const { data } = useConnection();
  if (data === undefined || data.embedded) return null;
  return (
    <ul className={css.chips} aria-label={ct('seenBy')} data-testid="data-sources">
      {data.means
        .filter(({ name }) => name !== 'member-feed')
        .map((source) => (
          <li key={source.name}>
            <Link
              to="/c/$conn/connections"
              params={{ conn: here }}
              className={css.chip}
              data-source={source.name}
              data-state={source.state}
              title={source.cause === null ? undefined : whyNotOn(source, ct, explain)}
            >
              <DataSourceMark state={source.state} />
              {ct(`source.${source.name}`)}
              <span className="faint">{stateText(source, ct)}</span>
            </Link>
          </li>
        ))}
    </ul>
  );
}

/** Status icon of a data source: filled if on, hollow if off, crossed out if failed. */
export function DataSourceMark({ state }: { readonly state: DataSourceView['state'] }) {
  return (
    <svg
      viewBox="0 0 12 12"
      width="12"
      height="12"
      aria-hidden="true"
      className={css.mark}
      data-state={state}
    >
      {state === 'failed' ? <path d="m2.5 2.5 7 7m0-7-7 7" /> : <circle cx="6" cy="6" r="4" />}
    </svg>
  );
}

function stateText(source: DataSourceView, ct: ReturnType<typeof useConnectionTexts>): string {
  const { state, resolutionMs } = source;
  if (state !== 'on' || resolutionMs === null) return stateName(source, ct);
  const { idle, busy } = resolutionMs;
  return idle === busy ? ct('every', { ms: idle }) : ct('everyBusy', { ms: idle, busy });
}
