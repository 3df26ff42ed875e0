import type { QueryClient } from '@tanstack/react-query';
import { applicationsQuery } from '../../shared/api/applications.ts';
import { sourceHas } from '../../shared/source.ts';
import { isPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { LiveDrawing } from './drawing/live-drawing.ts';

/** Requests what the live Overview draws, without waiting for the stream. */
export function readOverviewAhead(queries: QueryClient): void {
  if (!sourceHas('changes')) return;
  void queries.prefetchQuery(applicationsQuery(null));
  if (!isPhone()) LiveDrawing.of(queries);
}
