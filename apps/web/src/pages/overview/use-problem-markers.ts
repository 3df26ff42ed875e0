import type { Finding } from '@vivarium/contract';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import type { TreeProblem } from './tree-problem.ts';

/** Returns the marks of the drawing for the problems that concern a znode. */
export function useProblemMarkers(problems: readonly Finding[]): readonly TreeProblem[] {
  const local = useLocalText();
  return problems.flatMap(({ subject, level, text }): TreeProblem[] => {
    if (subject.kind !== 'znode') return [];
    const { name: path, application } = subject;
    return [{ path, application, level: level === 'now' ? level : 'soon', text: local(text) }];
  });
}
