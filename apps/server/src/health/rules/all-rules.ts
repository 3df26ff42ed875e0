import type { Rule } from '../engine/rule.ts';
import { APPLICATION_RULES } from './applications/list.ts';
import { CLIENT_RULES } from './clients/list.ts';
import { LOG_RULES } from './logs/list.ts';
import { MEMBER_RULES } from './members/list.ts';
import { STORAGE_RULES } from './storage/list.ts';
import { TREE_RULES } from './tree/list.ts';

/** All rules. Findings of the same level appear in this order. */
export const RULES: readonly Rule[] = [
  ...LOG_RULES,
  ...MEMBER_RULES,
  ...STORAGE_RULES,
  ...CLIENT_RULES,
  ...APPLICATION_RULES,
  ...TREE_RULES,
];
