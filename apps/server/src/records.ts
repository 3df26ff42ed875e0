import { type Activity, openActivity } from './activity/open-activity.ts';
import { type Alerts, openAlerts } from './alerts/open-alerts.ts';
import { openPast, type Past } from './past/open-past.ts';
import type { ActivityPorts, RecordPorts } from './record-ports.ts';
import { openSeries, type Series } from './series/open-series.ts';

/** The services that record one ensemble over time. */
export interface Records {
  readonly activity: Activity;
  readonly past: Past;
  readonly series: Series;
  readonly alerts: Alerts;
  close(): Promise<void>;
}

export async function openRecords(ports: RecordPorts): Promise<Records> {
  const series = await openSeries(ports);
  const alerts = await openAlerts(ports, series);
  const activityPorts: ActivityPorts = {
    ...ports,
    onAlert: (listener) => alerts.onAlert(listener),
  };
  const activity = await openActivity(activityPorts);
  const past = await openPast({ ...ports, events: activity.events });
  return {
    activity,
    past,
    series,
    alerts,
    async close() {
      // Close `members` first: that flushes its pending events, which `activity` must still record.
      ports.members.close();
      await past.close();
      await activity.close();
      await alerts.close();
      await series.close();
    },
  };
}
