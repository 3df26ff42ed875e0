import type { Rule } from '../../engine/rule.ts';
import { counterOverflow } from './counter-overflow.ts';
import { largeZnode } from './large-znode.ts';
import { leakedZnodes } from './leaked-znodes.ts';
import { openAcls } from './open-acls.ts';
import { unreadTree } from './unread-tree.ts';
import { znodes } from './znodes.ts';

/** Most urgent first. */
export const TREE_RULES: readonly Rule[] = [
  counterOverflow,
  largeZnode,
  leakedZnodes,
  znodes,
  openAcls,
  unreadTree,
];
