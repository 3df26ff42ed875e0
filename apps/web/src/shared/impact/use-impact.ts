import { type UseQueryResult, useQueries } from '@tanstack/react-query';
import { type Confirmation, changeEffects, type ProposedChange, type ZnodeImpact } from '@vivarium/contract';
import { meaningQuery } from '../api/application-page.ts';

/** What an application would do after a change. */
export type ApplicationImpact = ReturnType<typeof changeEffects>[number] & {
  readonly isDelete: boolean;
  /** The application's root, if it lies below the changed znode. */
  readonly below: string | null;
};

export interface ImpactCheck {
  /** Worst first. */
  readonly effects: readonly ApplicationImpact[];
  readonly isPending: boolean;
  readonly hasFailed: boolean;
  readonly confirmations: readonly Confirmation[];
}

/** A znode whose meaning was not read counts as in use. */
export const ASSUMED_HARM: readonly Confirmation[] = [{ code: 'HARMS_APPLICATION', names: [] }];

const RISKS = ['harmful', 'rebuilt', 'safe'];

/** Asks the server what the applications would do after a change of `paths`. */
export function useImpactCheck(paths: readonly string[], change: ProposedChange): ImpactCheck {
  const results = useQueries({ queries: paths.map((path) => meaningQuery(path, null)) });
  return checkOf(
    results.flatMap(({ data, isError }) => (data === undefined || isError ? [] : data)),
    change,
    progressOf(results),
  );
}

/** Returns whether any request of a check awaits its first answer, and whether any has failed. */
export function progressOf(results: readonly UseQueryResult[]): Pick<ImpactCheck, 'isPending' | 'hasFailed'> {
  // A failed request is pending again while it is repeated, and must still count as failed meanwhile.
  return {
    isPending: results.some(({ isFetched }) => !isFetched),
    hasFailed: results.some(({ isFetched, isSuccess }) => isFetched && !isSuccess),
  };
}

/** Returns the effects of one change on the znodes with these meanings. */
export function checkOf(
  meanings: readonly ZnodeImpact[],
  change: ProposedChange,
  { isPending = false, hasFailed = false } = {},
): ImpactCheck {
  const isDelete = change === 'delete';
  const distinct = new Map<string, ApplicationImpact>();
  for (const each of meanings)
    for (const { meaning, effect } of changeEffects(each, change)) {
      const below = meaning === each.own ? null : meaning.root;
      const key = JSON.stringify([meaning.text, effect, below, isDelete && meaning.command]);
      distinct.set(key, { meaning, effect, isDelete, below });
    }
  const effects = [...distinct.values()].sort(
    (a, b) => RISKS.indexOf(a.effect.risk) - RISKS.indexOf(b.effect.risk),
  );
  const confirmations = hasFailed ? ASSUMED_HARM : meanings.flatMap((each) => each.confirmations[change]);
  return { effects, isPending, hasFailed, confirmations };
}
