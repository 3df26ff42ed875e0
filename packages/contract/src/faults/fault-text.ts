import { CALL_FAULT_TEXTS } from './call-fault-text.ts';
import { GUARD_FAULT_TEXTS } from './guard-fault-text.ts';
import { PLAN_FAULT_TEXTS } from './plan-fault-text.ts';

/** An error in plain words: what it means, and what to do next. */
export interface FaultText {
  readonly meaning: string;
  readonly next: string;
}

/**
 * All error codes of the API: first ZooKeeper's own, then ours. `docs/reference/error-codes.md` lists them too;
 * `packages/tooling/test/fault-table.test.ts` says how to update that list.
 */
export const FAULT_TEXTS = {
  NONODE: {
    meaning: 'No znode exists at this path.',
    next: 'It may have just been deleted. Open its parent or create the znode.',
  },
  NODEEXISTS: {
    meaning: 'A znode with this path already exists.',
    next: 'Open it or choose another name.',
  },
  BADVERSION: {
    meaning: 'The znode changed after you read it. Nothing was written.',
    next: 'Compare your changes with the current data, then save again.',
  },
  NOTEMPTY: {
    meaning: 'The znode cannot be deleted because it still has children.',
    next: 'Open it and delete its children first.',
  },
  NOAUTH: {
    meaning: 'This znode’s ACL does not give Vivarium the required permission.',
    next: 'Use “Authenticate as…” on the znode’s ACL tab to sign in as a user who has the permission, or ask the owner to grant it.',
  },
  NOCHILDRENFOREPHEMERALS: {
    meaning: 'The parent is ephemeral, and ephemeral znodes cannot have children.',
    next: 'Create it under a persistent znode.',
  },
  INVALIDACL: {
    meaning:
      'The ACL is empty, lacks a password hash, or has a scheme or ID that the server does not accept.',
    next: 'Use a scheme that the server supports: world, auth, digest, ip. If an export shows “user:x”, export it again as somebody who may see the hash.',
  },
  BADARGUMENTS: {
    meaning: 'The server rejected the path or another argument as invalid.',
    next: 'A path must start with / and cannot end with / or contain control characters or empty, “.” or “..” segments.',
  },
  UNIMPLEMENTED: {
    meaning: 'The server does not support this operation.',
    next: 'On ZooKeeper, containers require 3.5.1, and TTL znodes require 3.5.3 and extendedTypesEnabled=true. On ClickHouse Keeper, enable the create_container or create_ttl feature flag and allow the ftfl command.',
  },
  QUOTAEXCEEDED: {
    meaning: 'This write would exceed a hard quota.',
    next: 'Raise the quota or delete znodes in its subtree.',
  },
  NOTREADONLY: {
    meaning: 'The member is read-only because it has lost its quorum.',
    next: 'Try again when quorum is restored.',
  },
  CONNECTIONLOSS: {
    meaning: 'The connection to the member was lost before anything was sent.',
    next: 'Vivarium is reconnecting. Try again when the member responds.',
  },
  SESSIONEXPIRED: {
    meaning: 'Vivarium’s ZooKeeper session has expired.',
    next: 'Vivarium is opening a new session. Try again shortly.',
  },
  OPERATIONTIMEOUT: {
    meaning: 'The member did not respond in time.',
    next: 'Check the member’s status, then try again.',
  },
  AUTHFAILED: {
    meaning: 'The member rejected Vivarium’s credentials.',
    next: 'Check the scheme and credentials.',
  },
  MARSHALLINGERROR: {
    meaning: 'The request is too large, or the member could not read it.',
    next: 'If the data is large, check jute.maxbuffer on the members and in the client configuration.',
  },
  SYSTEMERROR: {
    meaning: 'The member reported an internal error.',
    next: 'Check its log for details.',
  },

  NEWCONFIGNOQUORUM: {
    meaning: 'Too few voters in the new configuration are in sync with the leader. Membership is unchanged.',
    next: 'Wait until the new members have synced, then try again.',
  },
  RECONFIGINPROGRESS: {
    meaning: 'Another membership change is still in progress.',
    next: 'Wait until all members are in sync, then try again.',
  },
  RECONFIGDISABLED: {
    meaning: 'Membership cannot be changed because the leader does not have reconfigEnabled=true.',
    next: 'Set it in every member’s zoo.cfg. It takes effect after a restart.',
  },
  RECREATED: {
    meaning: 'The znode was deleted and recreated after you read it. Nothing was written.',
    next: 'Compare your changes with the current data, then save again.',
  },
  UNKNOWN_OUTCOME: {
    meaning: 'The connection was lost after the request was sent, so it may or may not have taken effect.',
    next: 'The request was not retried. Check the znode before trying again.',
  },
  TOO_LARGE: {
    meaning: 'A value, path, file or request exceeds the limit named in the response.',
    next: 'Store large values elsewhere and keep a reference here. Import large trees one subtree at a time.',
  },
  NO_SESSION: {
    meaning: 'This browser is not signed in to Vivarium.',
    next: 'Open the link that `vivarium up` printed in its terminal or container log. The link works only once; opening it again prints a new one.',
  },
  SESSION_ENDED: {
    meaning: 'You are not signed in, or your session has expired.',
    next: 'Sign in again. Drafts in open tabs are kept.',
  },
  BAD_TOKEN: {
    meaning: 'The API token is unknown or has expired.',
    next: 'Create a new one with `vivarium token add`.',
  },
  QUOTA_NESTED: {
    meaning: 'An ancestor or descendant of this znode already has a quota, and quotas cannot be nested.',
    next: 'Remove the other quota first.',
  },
  BELOW_CHROOT: {
    meaning: 'Quotas are stored in /zookeeper/quota, which is outside this connection’s chroot.',
    next: 'Connect without the chroot to view or set quotas.',
  },
  NO_RIGHT: {
    meaning: 'You do not have permission to do this.',
    next: 'Ask your Vivarium administrator for access.',
  },
  BAD_HOST: {
    meaning: 'This server does not accept the host name in the request.',
    next: 'Open the URL exactly as `vivarium up` printed it.',
  },
  OTHER_HOST: {
    meaning: 'This server is at {about}, but the request uses a different host name.',
    next: 'Open that address. If you use a proxy, it must forward the Host header: `proxy_set_header Host $http_host;` in nginx, `ProxyPreserveHost On` in Apache.',
  },
  BAD_ORIGIN: {
    meaning: 'The request came from another website.',
    next: 'Open the dashboard directly at this server’s URL.',
  },
  OTHER_ORIGIN: {
    meaning: 'The dashboard’s configured URL is {about}, but your browser is using a different protocol.',
    next: 'Set `publicUrl` in the `server:` section to the URL shown in your browser, then restart Vivarium.',
  },
  BAD_REQUEST: {
    meaning: 'The request is invalid.',
    next: 'In a script, check the fields and the Content-Type against /api/openapi.json. In the dashboard, reload the page.',
  },
  TOO_MANY: {
    meaning: 'Too many pages, shells or requests are open.',
    next: 'Close other dashboard tabs, then try again.',
  },
  NOT_FOUND: {
    meaning: 'Nothing was found at this URL.',
    next: 'Go back to the tree.',
  },
  NOT_EMBEDDED: {
    meaning: 'Vivarium did not start these members, so it cannot stop or disconnect them.',
    next: 'Manage them on their own hosts.',
  },
  CANNOT_HAND_OVER: {
    meaning: 'Leadership transfer requires a leader running Vivarium’s ZooKeeper server.',
    next: 'Stop the leader instead. The other members will elect a new one, and its clients will reconnect.',
  },
  NOT_HANDED_OVER: {
    meaning: 'The leader did not change because no other voter took over.',
    next: 'Check that another voter is running and in sync, then try again.',
  },
  NO_SUCH_MEMBER: {
    meaning: 'The ensemble has no member with this ID.',
    next: 'Reload the page to refresh the member list.',
  },
  MEMBER_NOT_RUNNING: {
    meaning: 'The member is not running, so it cannot be paused or resumed.',
    next: 'Restart it first.',
  },
  MEMBER_CANNOT_START: {
    meaning: 'The member could not be restarted.',
    next: 'Check vivarium.log in the data directory for the cause.',
  },
  AUDIT_FAILED: {
    meaning: 'The audit record could not be written, so the change was not sent.',
    next: 'Check the data directory’s disk, then try again.',
  },
  DATA_FOLDER_MISSING: {
    meaning: 'Vivarium’s data directory is missing. The change could not be recorded, so it was not sent.',
    next: 'Restore the directory or create an empty one, then try again. No restart is needed.',
  },
  DATA_FOLDER_READ_ONLY: {
    meaning: 'Vivarium’s data directory is read-only. The change could not be recorded, so it was not sent.',
    next: 'Give the user running Vivarium write access, then try again. No restart is needed.',
  },
  DISK_FULL: {
    meaning: 'The data directory’s disk is full. The change could not be recorded, so it was not sent.',
    next: 'Free up space, then try again. No restart is needed.',
  },
  REVIEW_NEEDED: {
    meaning: 'This connection is in "Confirm first" mode: you must review each write before it is sent.',
    next: 'Review the operation, then confirm it.',
  },
  LOCKED: {
    meaning: 'This connection is locked and does not accept writes.',
    next: 'Type its name to unlock it for 15 minutes.',
  },
  REASON_SHORT: {
    meaning: 'Unlocking this ensemble requires a reason of at least 10 characters.',
    next: 'Describe what you are changing and why. This is recorded in the audit log.',
  },
  REASON_NEEDED: {
    meaning: 'Writes to this ensemble require a reason and a ticket.',
    next: 'Enter both. They are recorded in the audit log.',
  },
  APPROVAL_NEEDED: {
    meaning: 'A second person must approve this within 30 minutes.',
    next: 'Ask someone with write access to open it under Jobs in the top bar and click "Approve…". In an emergency, an admin can use "Skip approval…".',
  },
  APPROVAL_LATE: {
    meaning: 'This was not approved within 30 minutes. Nothing was written.',
    next: 'Start it again when an approver is available.',
  },
  AUTHOR_LOCKED: {
    meaning: 'This job cannot run now, because writes are locked for the person who started it.',
    next: 'Ask them to unlock writes, then approve the job again. It is still waiting.',
  },
  OWN_PLAN: {
    meaning: 'You cannot approve a job that you started.',
    next: 'Ask someone else with write access. In an emergency, an admin can use "Skip approval…".',
  },
  PERSON_NEEDED: {
    meaning: 'API tokens cannot approve jobs on this ensemble.',
    next: 'Ask someone with write access to sign in, open it under Jobs in the top bar and click "Approve…".',
  },
  OTHERS_LOGIN: {
    meaning: 'This job used credentials from another user’s shell, so its znodes are hidden.',
    next: 'Ask the person who started it.',
  },
  ROOT_UNDELETABLE: {
    meaning: 'The root cannot be deleted. Nothing was written.',
    next: 'Specify a znode below the root.',
  },
  SHELL_ENDED: {
    meaning: 'The shell session that provided the credentials has ended.',
    next: 'On the Shell page, run `addauth` and repeat the command.',
  },
  SUBTREE_BY_JOB: {
    meaning:
      'Subtree writes on this ensemble require approval, and scripted shell commands cannot wait for it.',
    next: 'Use the Tree or Shell page, where the job will wait for approval.',
  },
  IDENTITY_SHARED: {
    meaning: 'You cannot add credentials to this connection because all users share it.',
    next: 'Use `addauth` on the Shell page, where you have a private session.',
  },
  PROTECTED: {
    meaning: 'The path is at or below a protected prefix.',
    next: 'Type the prefix to confirm the write.',
  },
  SET_AT_START: {
    meaning: 'The {about} setting does not allow a less restrictive safe mode.',
    next: 'Unlock the connection for 15 minutes, or change that setting.',
  },
  OTHER_ENSEMBLE: {
    meaning: 'This belongs to another ensemble: {about}. Nothing was written.',
    next: 'Connect Vivarium to that ensemble and try again there.',
  },
  FILE_DAMAGED: {
    meaning:
      'The file {about} in Vivarium’s data directory is corrupt or unreadable, so it is being ignored.',
    next: 'Restore the file from a backup, or check vivarium.log in the data directory for other options.',
  },
  NEWER_FORMAT: {
    meaning: 'This was written by a newer version of Vivarium and cannot be read. Nothing was changed.',
    next: 'Use the newer version of Vivarium.',
  },
  FOUND_MEMBER: {
    meaning:
      'The servers you entered are down, and Vivarium is not allowed to send credentials to discovered members. No credentials were sent.',
    next: 'Try again when a server recovers. To trust discovered members, edit the connection or use --trust-found-members.',
  },
  OTHER_TREE: {
    meaning: 'This is not the ensemble that Vivarium was connected to. Nothing was written.',
    next: 'Compare the two at the top of the page, then choose which ensemble this is.',
  },
  ...GUARD_FAULT_TEXTS,
  JAVA_READ_LIMIT: {
    meaning: 'By default, Java clients such as zkCli cannot read values larger than 1,048,487 bytes.',
    next: 'Set jute.maxbuffer on those clients to at least the value’s size plus 88 bytes.',
  },
  KEEPER_DROPS_ACL: {
    meaning: 'ClickHouse Keeper may silently drop entries from this ACL, changing who has access.',
    next: 'Use only digest and auth entries, or world:anyone:cdrwa alone. Since 25.7, Keeper also keeps world entries with fewer permissions.',
  },
  KEEPER_SYSTEM_TREE: {
    meaning: 'ClickHouse Keeper reserves /keeper for its own znodes and rejects writes there.',
    next: 'Choose another path.',
  },
  KEEPER_NO_QUOTAS: {
    meaning: 'ClickHouse Keeper does not support quotas.',
    next: 'To limit the size of the whole tree, set max_memory_usage_soft_limit in its configuration.',
  },
  WRONG_NAME: {
    meaning: 'The confirming name is missing or does not match.',
    next: 'Type “{about}” exactly. Scripts send it as typedName, or as name to unlock.',
  },
  EPHEMERALS_INSIDE: {
    meaning: 'The subtree contains ephemeral znodes owned by live sessions.',
    next: 'Confirm that you want to delete them too. They cannot be restored.',
  },
  ...PLAN_FAULT_TEXTS,
  SUBTREE_CHANGED: {
    meaning: 'The znodes have changed since the preview. Nothing was written.',
    next: 'Review the changes again before continuing.',
  },
  LISTING_GONE: {
    meaning: 'The list of children has expired.',
    next: 'Select the children again.',
  },
  ENSEMBLE_NEEDED: {
    meaning: 'This server has several ensembles, and the request does not name one. Nothing was changed.',
    next: 'Replace /api/ with /api/c/NAME/, using a name that GET /api/server/ensembles lists.',
  },
  START_FAILED: {
    meaning: 'This ensemble’s dashboard failed to start.',
    next: 'Fix the error that administrators see in the list of ensembles and in Vivarium’s output, then reload the configuration or save the ensemble’s settings again.',
  },
  STARTING: { meaning: 'Vivarium is starting this ensemble’s dashboard.', next: 'Wait a few seconds.' },
  PARTLY_DONE: {
    meaning: 'The job completed only some of its work.',
    next: 'Check the results to see which znodes were skipped and why.',
  },
  NOTHING_WRITTEN: {
    meaning: 'The job could not complete any writes.',
    next: 'Check the results for each znode’s error.',
  },
  CHILDREN_UNREADABLE: {
    meaning: 'Vivarium does not have permission to list this znode’s children, so they were skipped.',
    next: 'Run the job again once the znode is readable.',
  },
  REPLACED_WHILE_WRITTEN: {
    meaning:
      'Another client replaced the znode while the job was writing, so the job overwrote the new znode.',
    next: 'Check its value and ACL.',
  },
  PARENT_CHANGED: {
    meaning: 'The parent was created or replaced, or its ACL changed, after the preview.',
    next: 'Preview again.',
  },
  PLAN_NOT_READY: {
    meaning: 'The plan is missing, is unfinished, or has failed.',
    next: 'Create a new plan.',
  },
  TOO_MANY_NODES: {
    meaning: 'A job or upload is limited to 2,000,000 znodes.',
    next: 'Choose a smaller subtree.',
  },
  TARGET_INSIDE: {
    meaning: 'The destination is the source znode or one of its descendants.',
    next: 'Choose a path outside the subtree.',
  },
  PAST_NOT_KEPT: {
    meaning: 'Vivarium has no record of this point in time.',
    next: 'Choose a later time or return to the live view.',
  },
  NO_UNDO: {
    meaning: 'Nothing was written because this job would be irreversible and no preview warned about that.',
    next: 'Start the job from a preview. In scripts, send the preview’s ID as “plan”.',
  },
  NOT_UNDOABLE: {
    meaning: 'This cannot be undone because it is too old, too large, or already undone.',
    next: 'Restore the data from an export or history, if available.',
  },
  JOB_ENDED: {
    meaning: 'The job has already ended or cannot be resumed.',
    next: 'Check its result.',
  },
  TOO_MANY_JOBS: {
    meaning: 'The maximum number of jobs is already running.',
    next: 'Wait for a job to finish, or cancel one.',
  },
  BAD_UPLOAD: {
    meaning: 'Vivarium cannot import this file format.',
    next: 'Use a Vivarium, zkui, ZooNavigator, zk-shell or zoocreeper export, a JSON or YAML tree, a properties file, or /path=value lines.',
  },
  BACKUP_ARCHIVED: {
    meaning: 'Backup {about} is in an S3 archive storage class and cannot be read directly.',
    next: 'Restore its objects in S3, for example with aws s3api restore-object, or use another backup.',
  },
  BACKUP_ENCRYPTED: {
    meaning: 'Backup {about} is encrypted, and no matching secret key was provided.',
    next: 'Use vivarium open or vivarium restore with --identity FILE.',
  },
  BACKUP_DAMAGED: {
    meaning: 'Backup {about} is corrupt: its snapshot is missing, cannot be loaded, or has changed.',
    next: 'Use another backup and check the storage.',
  },
  BACKUP_PINNED: { meaning: 'A pinned backup cannot be deleted.', next: 'Unpin it first.' },
  BAD_RETENTION: {
    meaning: 'This retention would delete nearly every backup. The schedule was not saved.',
    next: 'Set at least one period to a day or longer.',
  },
  BACKUP_STORE: {
    meaning: 'The backups cannot be read or written: {about}.',
    next: 'Check the backup directory or bucket and its permissions.',
  },
  NO_SUCH_SESSION: {
    meaning: 'This session no longer exists.',
    next: 'Refresh the session list.',
  },
  NOT_OUR_SESSION: {
    meaning:
      'Vivarium can close sessions only on members that it started, because ZooKeeper has no command for this.',
    next: 'Stop the client or wait for its session to expire.',
  },
  SLOW_DOWN: {
    meaning: 'This page has sent too many requests.',
    next: 'Wait a second, then try again.',
  },
  ...CALL_FAULT_TEXTS,
} as const satisfies Record<string, FaultText>;

export type FaultCode = keyof typeof FAULT_TEXTS;

/** The `about` of an OPERATIONTIMEOUT that Vivarium's own time limit caused. No member is known to be slow then. */
export const OWN_DEADLINE = 'vivarium';
export const OWN_DEADLINE_TEXT: FaultText = {
  meaning: 'This request exceeded Vivarium’s own time limit.',
  next: 'Try again. Reading a large tree, a slow network or a busy Vivarium server can cause this.',
};

export function isOwnDeadline({ code, about }: { readonly code: string; readonly about?: string }): boolean {
  return code === 'OPERATIONTIMEOUT' && about === OWN_DEADLINE;
}
