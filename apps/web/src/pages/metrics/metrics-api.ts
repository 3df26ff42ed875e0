import { get } from '../../shared/wire/call.ts';
import type { TimeWindow } from './time-window.ts';

/** API client for recorded metrics. Calls reject with `ApiFault`. */
export const metricsApi = {
  series: ({ fromMs, toMs }: TimeWindow, signal?: AbortSignal) =>
    get('/api/series', { from: String(Math.round(fromMs)), to: String(Math.round(toMs)) }, signal),
  growth: (signal?: AbortSignal) => get('/api/series/growth', {}, signal),
};
