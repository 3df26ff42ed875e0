import { Link } from '@tanstack/react-router';
import { useFindingTexts } from '../../../shared/health/en.ts';
import { shownStateOf } from '../../../shared/health/findings.ts';
import { countsText, stateText } from '../../../shared/health/verdict-text.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useLive } from '../../../shared/stores/live.ts';
import { here } from '../../../shared/wire/address.ts';

/** Heading of the Overview: the verdict of the checks, and how many checks could not run. */
export function OverviewVerdict() {
  const t = useTranslate();
  const ft = useFindingTexts();
  const state = useLive(shownStateOf);
  const verdict = useLive(({ health }) => health?.verdict);
  return (
    <div className="heading">
      <h1>
        <strong>{stateText(state, verdict, ft)}</strong>
      </h1>
      {verdict === undefined || state === 'now' ? null : (
        <Link to="/c/$conn/health" params={{ conn: here }} data-testid="check-counts">
          {countsText(verdict, ft, t)}
        </Link>
      )}
    </div>
  );
}
