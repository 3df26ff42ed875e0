import type { ZooKeeperOptions } from './options.ts';

// The options that each kind of call knows, for `readOptions`.

export const CALL = ['signal', 'deadlineMs'] as const;
export const READ = ['watch', ...CALL] as const;
export const WRITE = ['version', ...CALL] as const;
export const NODE = ['mode', 'acl', 'ttlMs'] as const;
export const CREATE = [...NODE, 'parents', ...CALL] as const;
export const CHANGE = ['joining', 'leaving', 'members', 'fromConfig'] as const;

/** Written as a record, so that the type checker notices a missing name. */
export const CLIENT = Object.keys({
  sessionTimeoutMs: true,
  expireWhenUnreachable: true,
  dropWatchesWhenBehind: true,
  requestDeadlineMs: true,
  acceptReadOnly: true,
  tls: true,
  proxy: true,
  resolve: true,
  serverChoice: true,
  auth: true,
  sasl: true,
  kerberos: true,
  maxReplyBytes: true,
  maxRequestBytes: true,
  maxOutstanding: true,
  beforeRead: true,
  onSibling: true,
  onRead: true,
  onAbandon: true,
  random: true,
  onCallbackError: true,
} satisfies Record<keyof ZooKeeperOptions, true>) as (keyof ZooKeeperOptions)[];
