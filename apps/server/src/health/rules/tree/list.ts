import type { Rule } from '../../engine/rule.ts';
import { largeZnode } from './large-znode.ts';
import { znodes } from './znodes.ts';

/** Most urgent first. */
export const TREE_RULES: readonly Rule[] = [largeZnode, znodes];
