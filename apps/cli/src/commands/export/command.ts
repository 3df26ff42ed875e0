import type { Declaration } from '../../flags/command.ts';
import { JSON_FLAG } from '../../flags/flag.ts';
import { TARGET_FLAGS } from '../../flags/target-flags.ts';

export const FLAGS = {
  to: { value: 'DEST', help: 'new or empty directory, or a new file that ends in .jsonl or .zip' },
  exclude: {
    value: 'PATTERN',
    multiple: true,
    help: 'leave out a subtree, which an import then neither writes nor prunes: a full path, a path below PATH, or a name at any depth, with the wildcards *, ? and **; repeatable',
  },
  'drop-acls': {
    help: 'store restricted values in a directory or .zip file too, which cannot hold their ACLs',
  },
  ...JSON_FLAG,
  ...TARGET_FLAGS,
} as const;

export const EXPORT: Declaration = {
  group: 'znodes',
  summary: 'save a subtree to a directory or file',
  usage: [
    'export PATH --to DEST --connect HOST:PORT,… [options]',
    'export PATH --to DEST --url URL --ensemble NAME [options]',
  ],
  description: `Saves a subtree. Exits with 1 if it omits a persistent value, drops the ACL of a PATH that not everyone may read, or
writes files that Git would ignore.`,
  flags: FLAGS,
  syntax: 'operands',
  interrupted: 'interrupted; nothing was written',
  examples: {
    'Save a subtree for Git': 'export /app --to config/ --connect zk1:2181',
    'Save it with its ACLs': 'export /app --to app.jsonl --url https://zk.example.com --ensemble prod',
  },
  exitCodes: '0 done; 1 failed or incomplete; 2 invalid arguments.',
};
