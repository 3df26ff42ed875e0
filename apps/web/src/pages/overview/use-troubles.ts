import type { Finding } from '@vivarium/contract';
import { useMemo } from 'react';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { nameOf, visible } from '../../shared/path.ts';
import { useOverviewTexts } from './en.ts';
import type { Trouble } from './trouble.ts';

/** Returns the marks of the drawing for the problems that concern a znode. */
export function useTroubles(problems: readonly Finding[]): readonly Trouble[] {
  const ct = useOverviewTexts();
  const local = useLocalText();
  const troubles = problems.flatMap(({ subject, level, text, link }): Trouble[] => {
    if (subject.kind !== 'znode') return [];
    // A finding about Kafka names its root, which may be `/` and then belongs to no drawn application.
    const path = link?.page === 'kafka' ? `${subject.name.replace(/\/$/, '')}/brokers/topics` : subject.name;
    const tone = level === 'now' ? 'bad' : 'warn';
    return [
      { path, name: visible(nameOf(path)), tone, znodes: 1, text: local(text), figure: ct('key.trouble') },
    ];
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new array would lay out the drawing again.
  return useMemo(() => troubles, [JSON.stringify(troubles)]);
}
