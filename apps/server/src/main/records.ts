import { type Alerts, openAlerts } from '../health/alerts/open-alerts.ts';
import { type Activity, openActivity } from '../history/activity/open-activity.ts';
import { openPast, type Past } from '../history/past/open-past.ts';
import { openSeries, type Series } from '../history/series/open-series.ts';
import type { ActivityDeps, RecordDeps } from './record-ports.ts';

/** The services that record one ensemble over time. */
export interface Records {
  readonly activity: Activity;
  readonly past: Past;
  readonly series: Series;
  readonly alerts: Alerts;
  close(): Promise<void>;
}

export async function openRecords(deps: RecordDeps): Promise<Records> {
  const series = await openSeries(deps);
  const alerts = await openAlerts(deps, series);
  const activityPorts: ActivityDeps = {
    ...deps,
    onAlert: (listener) => alerts.onAlert(listener),
  };
  const activity = await openActivity(activityPorts);
  const past = await openPast({ ...deps, events: activity.events });
  return {
    activity,
    past,
    series,
    alerts,
    async close() {
      // Close `members` first: that flushes its pending events, which `activity` must still record.
      deps.members.close();
      await past.close();
      await activity.close();
      await alerts.close();
      await series.close();
    },
  };
}
