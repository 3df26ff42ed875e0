import type { Located, Process, Situation, Symptom } from '@vivarium/applications';
import type { UnitStatus } from '@vivarium/contract';
import type { Coverage } from './kept-tree.ts';

/** One application at one time: its model, and what follows from it and from the earlier ones. */
export interface ApplicationState extends Located, Situation {
  readonly id: string;
  readonly readAtMs: number;
  /** The status of each unit of the model, in order. */
  readonly statuses: readonly UnitStatus[];
  readonly coverage: Coverage;
  /** When each process that is gone was seen to leave, by `keyOf`. */
  readonly leftAtMs: ReadonlyMap<string, number>;
  /** The processes that no znode names any more, by `keyOf`. */
  readonly remembered: ReadonlySet<string>;
  readonly symptoms: readonly Symptom[];
  readonly isForgotten: boolean;
  /** Set while ZooKeeper cannot be read. */
  readonly isOutdated: boolean;
}

export const keyOf = ({ role, name }: Pick<Process, 'role' | 'name'>): string => `${role} ${name}`;

export const isComplete = ({ unreadParts, isCut }: Coverage): boolean => unreadParts === 0 && !isCut;
