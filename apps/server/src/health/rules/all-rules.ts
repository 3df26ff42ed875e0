import type { Rule } from '../engine/rule.ts';
import { APPLICATION_RULES } from './applications/list.ts';
import { CLIENT_RULES } from './clients/list.ts';
import { dashboardDisk } from './dashboard/dashboard-disk.ts';
import { filesMissing } from './files/files-missing.ts';
import { LOG_RULES } from './logs/list.ts';
import { MEMBER_RULES } from './members/list.ts';
import { heapUse } from './memory/heap-use.ts';
import { QUORUM_RULES } from './quorum/list.ts';
import { STORAGE_RULES } from './storage/list.ts';
import { TREE_RULES } from './tree/list.ts';
import { lastError } from './unexplained/last-error.ts';
import { repeatedWarning } from './unexplained/repeated-warning.ts';

const DECLARED_RULES = [
  filesMissing,
  ...LOG_RULES,
  lastError,
  repeatedWarning,
  ...QUORUM_RULES,
  ...MEMBER_RULES,
  heapUse,
  ...STORAGE_RULES,
  dashboardDisk,
  ...CLIENT_RULES,
  ...APPLICATION_RULES,
  ...TREE_RULES,
] as const;

/** All rules. Findings of the same level appear in this order. */
export const RULES: readonly Rule[] = DECLARED_RULES;

export type RuleId = (typeof DECLARED_RULES)[number]['id'];
