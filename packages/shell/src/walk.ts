import { ZooKeeperError } from '@vivarium/client';
import { ErrorCode, joinPath } from '@vivarium/jute';
import { checkPath } from './check-path.ts';
import type { CommandCall } from './command.ts';
import { linkTo } from './line.ts';
import { ShellError } from './shell-error.ts';
import { byUnits, READS_AT_ONCE } from './visit.ts';

export interface WalkedNode {
  readonly path: string;
  readonly name: string;
  /** 0 for the root of the walk. */
  readonly depth: number;
  /** Whether no sibling follows. */
  readonly isLast: boolean;
  /** Null if the ACL forbids reading the znode. */
  readonly content: NodeContent | null;
}

interface NodeContent {
  readonly children: string[];
  readonly dataLength: number;
  readonly data: Uint8Array | null;
}

interface WalkOptions {
  readonly depthMax?: number | undefined;
  /** Returns true for znodes whose data are needed. */
  readonly needsData?: (path: string) => boolean;
}

/**
 * Walks a subtree depth first, siblings in order. Unlike `ls -R`, it continues after a znode that may not be read, as
 * the Unix tools do. This is not a snapshot; znodes that are deleted in the meantime are skipped.
 */
export class Walk {
  readonly root: string;
  private readonly call: CommandCall;
  private readonly options: WalkOptions;
  private denied = 0;

  constructor(call: CommandCall, root: string | undefined, options: WalkOptions = {}) {
    this.root = root ?? '/';
    checkPath(this.root);
    this.call = call;
    this.options = options;
  }

  async *nodes(): AsyncGenerator<WalkedNode> {
    const { root } = this;
    const name = root.slice(root.lastIndexOf('/') + 1);
    yield* this.from({ path: root, name, depth: 0, isLast: true, content: await this.read(root) });
  }

  /** Call it after printing the result. @throws ShellError if the result lacks znodes that could not be read */
  end(): void {
    if (this.denied === 0) return;
    const znodes = this.denied === 1 ? '1 znode' : `${this.denied} znodes`;
    throw new ShellError(`Incomplete: ${znodes} could not be read. Use addauth to add a login.`, {
      code: 'NOAUTH',
    });
  }

  private async *from(node: WalkedNode): AsyncGenerator<WalkedNode> {
    yield node;
    if (node.content === null) {
      this.denied += 1;
      this.call.world.err('Insufficient permission : ', linkTo(node.path));
      return;
    }
    if (node.depth === this.options.depthMax) return;
    const names = node.content.children.sort(byUnits);
    for (let at = 0; at < names.length; at += READS_AT_ONCE) {
      const batch = names.slice(at, at + READS_AT_ONCE);
      const children = await Promise.all(batch.map((name) => this.child(node, name, name === names.at(-1))));
      for (const child of children) if (child !== null) yield* this.from(child);
    }
  }

  /** Returns null if the child was deleted. */
  private async child(parent: WalkedNode, name: string, isLast: boolean): Promise<WalkedNode | null> {
    const place = { path: joinPath(parent.path, name), name, depth: parent.depth + 1, isLast };
    try {
      return { ...place, content: await this.read(place.path) };
    } catch (error) {
      const code = error instanceof ZooKeeperError ? error.code : null;
      if (code === ErrorCode.noNode) return null;
      if (code === ErrorCode.noAuth) return { ...place, content: null };
      throw error;
    }
  }

  private async read(path: string): Promise<NodeContent> {
    const { zk, request } = this.call;
    const { children, stat } = await zk.getChildren(path, request);
    const readsData = stat.dataLength > 0 && this.options.needsData?.(path) === true;
    const data = readsData ? (await zk.getData(path, request)).data : null;
    return { children, dataLength: stat.dataLength, data };
  }
}
