import { useQuery } from '@tanstack/react-query';
import type { FindingLevel, RecognisedApplication } from '@vivarium/contract';
import { applicationsQuery, FRESH_MS } from '../../shared/api/applications.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { useFindings } from '../../shared/health/findings.ts';
import { compareNames } from '../../shared/path.ts';
import { useSummaryView } from '../../shared/stores/summary-view.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';

export interface ApplicationListItem
  extends Pick<RecognisedApplication, 'id' | 'root' | 'certainty' | 'facts'> {
  readonly name: string;
  /** Whether another application has the same name, so that only the root tells them apart. */
  readonly isNameShared: boolean;
  /** Level of its worst problem that needs action. */
  readonly level: Exclude<FindingLevel, 'advice'> | null;
}

/** Returns the applications in the order of their names; undefined while they are loading. */
export function useSortedApplications(isPolled = false) {
  const local = useLocalText();
  const at = usePastMoment()?.at ?? null;
  const findings = useFindings();
  const { data, error } = useQuery(applicationsQuery(at));
  useSummaryView(applicationsQuery(at), isPolled && at === null ? { intervalMs: FRESH_MS } : null);
  const listed = data?.applications
    .map(({ id, root, certainty, facts, name, worst }, _, all): ApplicationListItem => {
      const level =
        at === null
          ? findings.find(({ subject, mute }) => subject.application === id && mute === null)?.level
          : worst;
      return {
        ...{ id, root, certainty, facts },
        name: local(name),
        isNameShared: all.some((other) => other.id !== id && other.name.en === name.en),
        level: level === 'now' || level === 'soon' ? level : null,
      };
    })
    .sort((a, b) => a.name.localeCompare(b.name) || compareNames(a.root, b.root));
  return { listed, error, isPartial: data?.isPartial === true };
}
