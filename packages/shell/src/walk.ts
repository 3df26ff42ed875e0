import {
  type BulkReader,
  type ChildrenRead,
  type NodeRead,
  type Refusal,
  type Visit,
  walk,
} from '@vivarium/client';
import { joinPath } from '@vivarium/jute';
import { checkPath } from './check-path.ts';
import type { CommandCall } from './command.ts';
import { linkTo } from './line.ts';
import { ShellError } from './shell-error.ts';
import { byUnits, errorOf, readerOf } from './visit.ts';

/** Number of children from which a list gets a request of its own, because it may be long. */
const LISTED_ALONE_FROM = 1_000;
const NONE: readonly string[] = [];

interface WalkPosition {
  readonly path: string;
  readonly name: string;
  /** 0 for the root of the walk. */
  readonly depth: number;
  /** Whether no sibling follows. */
  readonly isLast: boolean;
}

export interface ShellWalkNode extends WalkPosition {
  /** Null if the ACL forbids reading the znode. */
  readonly content: NodeContent | null;
}

interface NodeContent {
  readonly children: readonly string[];
  /** Null if only names are needed. */
  readonly dataLength: number | null;
  readonly data: Uint8Array | null;
}

interface WalkOptions {
  readonly depthMax?: number | undefined;
  /** Returns what is needed of a znode beyond the names of its children. Default: nothing. */
  readonly needs?: (path: string) => 'size' | 'data';
}

/**
 * Walks a subtree depth first, siblings in order. Unlike `ls -R`, it continues after a znode that may not be read, as
 * the Unix tools do. This is not a snapshot; znodes that are deleted in the meantime are skipped.
 */
export class Walk {
  readonly root: string;
  private readonly call: CommandCall;
  private readonly options: WalkOptions;
  private readonly reader: BulkReader;
  private denied = 0;

  constructor(call: CommandCall, root: string | undefined, options: WalkOptions = {}) {
    this.root = root ?? '/';
    checkPath(this.root);
    this.call = call;
    this.options = options;
    this.reader = readerOf(call);
  }

  /** Passes each znode to `use`. @throws ZooKeeperError if the root cannot be read */
  async each(use: (node: ShellWalkNode) => void): Promise<void> {
    const { root } = this;
    const top = { path: root, name: root.slice(root.lastIndexOf('/') + 1), depth: 0, isLast: true };
    const sizeOf = this.options.needs === undefined ? undefined : this.sizeOf;
    for await (const { found } of walk([top], this.visit, { isDepthFirst: true, sizeOf })) {
      for (const node of found) {
        use(node);
        if (node.content !== null) continue;
        this.denied += 1;
        this.call.world.err('Insufficient permission : ', linkTo(node.path));
      }
    }
  }

  /** Call it after printing the result. @throws ShellError if the result lacks znodes that could not be read */
  end(): void {
    if (this.denied === 0) return;
    const znodes = this.denied === 1 ? '1 znode' : `${this.denied} znodes`;
    throw new ShellError(`Incomplete: ${znodes} could not be read. Use addauth to add credentials.`, {
      code: 'NOAUTH',
    });
  }

  // A leaf costs one callback here. Async functions would allocate twice as much for each znode.
  private readonly visit: Visit<ShellWalkNode, WalkPosition> = (place) => {
    const { path } = place;
    const needs = this.options.needs?.(path);
    if (needs !== 'data') return this.list(place, needs === 'size', null);
    return this.reader.data(path).then((read) => {
      if (typeof read === 'string') return this.visited(place, read);
      const { numChildren, czxid, dataLength } = read.stat;
      // ClickHouse Keeper does not count the children of its own znodes, which have no zxid.
      if (numChildren > 0 || czxid === 0) return this.list(place, numChildren >= LISTED_ALONE_FROM, read);
      return this.visited(place, { children: NONE, dataLength, data: read.data });
    });
  };

  private list(
    place: WalkPosition,
    withStat: boolean,
    read: NodeRead | null,
  ): ReturnType<Visit<ShellWalkNode, WalkPosition>> {
    const use = (listed: string[] | ChildrenRead | Refusal) => {
      if (typeof listed === 'string') return this.visited(place, listed);
      const children = (Array.isArray(listed) ? listed : listed.children).sort(byUnits);
      const stat = read?.stat ?? (Array.isArray(listed) ? null : listed.stat);
      return this.visited(place, {
        children,
        dataLength: stat?.dataLength ?? null,
        data: read?.data ?? null,
      });
    };
    return withStat ? this.reader.children(place.path).then(use) : this.reader.names(place.path).then(use);
  }

  private visited({ path, name, depth, isLast }: WalkPosition, content: NodeContent | Refusal) {
    if (typeof content === 'string') {
      if (depth === 0) throw errorOf(content, path);
      return content === 'NONODE' ? null : { found: { path, name, depth, isLast, content: null }, next: [] };
    }
    const names = depth === this.options.depthMax ? NONE : content.children;
    const next = names.map((child, at) => ({
      path: joinPath(path, child),
      name: child,
      depth: depth + 1,
      isLast: at === names.length - 1,
    }));
    return { found: { path, name, depth, isLast, content }, next, bytes: content.data?.length };
  }

  private readonly sizeOf = async ({ path }: WalkPosition): Promise<number> => {
    const stat = this.options.needs?.(path) === 'data' ? await this.reader.stat(path) : null;
    return stat === null || typeof stat === 'string' ? 0 : stat.dataLength;
  };
}
