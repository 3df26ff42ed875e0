import type { GrowthView, SeriesPage } from '@vivarium/contract';
import { get } from '../../shared/wire/call.ts';
import type { TimeWindow } from './time-window.ts';

/** API client for recorded metrics. Calls reject with `ApiFault`. */
export const metricsApi = {
  series: ({ fromMs, toMs }: TimeWindow, signal?: AbortSignal) =>
    get<SeriesPage>(`/api/series?from=${Math.round(fromMs)}&to=${Math.round(toMs)}`, signal),
  growth: (signal?: AbortSignal) => get<GrowthView>('/api/series/growth', signal),
};
