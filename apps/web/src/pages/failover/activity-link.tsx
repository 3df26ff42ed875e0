import { Link } from '@tanstack/react-router';
import { MINUTE_MS } from '@vivarium/timeline';
import { currentEnsemble } from '../../shared/http/address.ts';
import { searchOfTime } from '../../shared/url/activity-search.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import type { IncidentTime } from './incident-time.ts';

/** Sessions can expire for a whole session timeout after an incident, and polling notices that later still. */
const AFTERMATH_MS = 5 * MINUTE_MS;

/** Returns the time range around an incident as search parameters of Activity. It includes the time of a row, `atMs`. */
export function activityRangeOf({ fromMs, toMs }: IncidentTime, atMs = 0) {
  return searchOfTime(fromMs - MINUTE_MS, Math.max((toMs ?? fromMs) + AFTERMATH_MS, atMs + MINUTE_MS));
}

/** Links to everything that was recorded during an incident and shortly after it. */
export function ActivityLink({ time }: { readonly time: IncidentTime }) {
  const t = useFailoverTexts();
  return (
    <p className={css.activity}>
      <Link
        to="/c/$conn/activity"
        params={{ conn: currentEnsemble }}
        search={time.toMs === null ? {} : activityRangeOf(time)}
      >
        {t('activity')}
      </Link>
    </p>
  );
}
