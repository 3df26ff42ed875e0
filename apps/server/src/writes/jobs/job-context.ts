import type { OwnerLookup } from '@vivarium/applications';
import type { PastTree } from '@vivarium/observe';
import type { MoveFilter } from '../../auth/access/past-rules.ts';
import type { Visibility } from '../../auth/access/visibility.ts';
import type { Author } from '../../base/author.ts';
import type { ListingCache } from '../../tree/listing/listings.ts';
import type { TreeReader } from '../../tree/tree-reader.ts';
import type { SessionLogins } from '../acl/identity.ts';
import type { UnfinishedMark } from '../acl/unfinished-mark.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import type { UndoStore } from '../undo/undo-store.ts';
import type { Quotas } from '../znodes/quotas.ts';
import type { EnsembleHandles } from './ensemble-handles.ts';
import type { JobRunner } from './job-runner.ts';
import type { MoveHistory } from './moves.ts';
import type { Sources } from './read-subtree.ts';
import type { UploadStore } from './uploads.ts';

/** Dependencies of the jobs. */
export interface JobContext extends Required<Sources> {
  /** Empty if there is none. */
  readonly chroot: string;
  readonly writes: GuardedWrites;
  readonly undo: UndoStore;
  readonly moves: MoveHistory;
  readonly identity: Pick<SessionLogins, 'identities'>;
  readonly quotas: Quotas;
  readonly jobs: JobRunner;
  readonly uploads: UploadStore;
  readonly ensembleHandles: EnsembleHandles;
  readonly listings: ListingCache;
  /** Returns who owns the znodes of a tree, as it is from now on. */
  readonly ownersIn: (tree: TreeReader) => Promise<OwnerLookup>;
  /** Returns the tree at an earlier moment, or that of a backup. */
  readonly pastAt: (at: string) => Promise<PastTree>;
  /** Temporary ACL entry that lets a job create a node's children even if the node's final ACL forbids it. */
  readonly unfinished: UnfinishedMark;
  readonly connection: () => string;
  readonly wallMs: () => number;
  readonly visibilityOf: (author: Author, since?: MoveFilter) => Visibility;
  /** Whether a value is masked or a known secret, whoever asks. Such a value never goes into a directory. */
  readonly isSecret: (path: string) => boolean;
  /** Returns the paths in a subtree that have a quota. */
  readonly quotaPathsIn: (path: string) => Promise<string[]>;
  /** Returns the alias that the page shows in place of a session id. */
  readonly aliasOf: (session: bigint) => string;
  /** Returns the number of watches on these paths; null if no member reports them. */
  readonly watchesOn: (paths: readonly string[]) => Promise<number | null>;
}

/** Dependencies of the jobs that only read. A tree that never changes has no `client`, and opened files no `writes`. */
export type ReadJobContext = Partial<Pick<JobContext, 'client' | 'writes' | 'isSecret'>> &
  Pick<
    JobContext,
    'tree' | 'replica' | 'kindOf' | 'jobs' | 'pastAt' | 'connection' | 'wallMs' | 'visibilityOf' | 'aliasOf'
  > & {
    readonly listings: Pick<ListingCache, 'get'>;
  };
