import { counterOverflow } from './counter-overflow.ts';
import { largeZnode } from './large-znode.ts';
import { leakedZnodes } from './leaked-znodes.ts';
import { openAcls } from './open-acls.ts';
import { unreadTree } from './unread-tree.ts';
import { znodes } from './znodes.ts';

/** Most urgent first. */
export const TREE_RULES = [counterOverflow, largeZnode, leakedZnodes, znodes, openAcls, unreadTree] as const;
