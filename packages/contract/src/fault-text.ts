import { CALL_FAULT_TEXTS } from './call-fault-text.ts';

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
    meaning: 'There is no node at this path.',
    next: 'It may just have been deleted. Open its parent, or create the node.',
  },
  NODEEXISTS: {
    meaning: 'A node with this path already exists.',
    next: 'Open it, or choose another name.',
  },
  BADVERSION: {
    meaning: 'The node was changed after you read it. Nothing was written.',
    next: 'Compare your changes with the current data, then save again.',
  },
  NOTEMPTY: {
    meaning: 'The node cannot be deleted because it still has children.',
    next: 'Open it and delete its children first.',
  },
  NOAUTH: {
    meaning: 'The ACL of this node does not give the dashboard the required permission.',
    next: 'Authenticate as a user who has the permission, or ask the owner to grant it.',
  },
  NOCHILDRENFOREPHEMERALS: {
    meaning: 'The parent is ephemeral, and ephemeral nodes cannot have children.',
    next: 'Create it under a persistent node.',
  },
  INVALIDACL: {
    meaning: 'The ACL is empty or contains a scheme or id that the server does not accept.',
    next: 'Use a scheme that the server supports: world, auth, digest, ip.',
  },
  BADARGUMENTS: {
    meaning: 'The server rejected the path or another argument as invalid.',
    next: 'Paths start with / and do not end with it; no empty, “.” or “..” parts, no control characters.',
  },
  UNIMPLEMENTED: {
    meaning: 'The server does not support this operation.',
    next: 'Containers need server 3.5.1; TTL nodes need 3.5.3 and extendedTypesEnabled=true.',
  },
  QUOTAEXCEEDED: {
    meaning: 'A hard quota above this node would be exceeded.',
    next: 'Raise the quota, or remove something below it.',
  },
  NOTREADONLY: {
    meaning: 'The member is read-only because it has lost its quorum.',
    next: 'Wait until the quorum is back, then try again.',
  },
  CONNECTIONLOSS: {
    meaning: 'The connection to the member broke before anything was sent.',
    next: 'Vivarium is reconnecting; try again when the member answers.',
  },
  SESSIONEXPIRED: {
    meaning: 'The dashboard’s ZooKeeper session has expired.',
    next: 'A new session is being opened; try again in a moment.',
  },
  OPERATIONTIMEOUT: {
    meaning: 'The member did not answer in time.',
    next: 'Check the state of the member, then try again.',
  },
  AUTHFAILED: {
    meaning: 'The member rejected the dashboard’s credentials.',
    next: 'Check the scheme and the credentials.',
  },
  MARSHALLINGERROR: {
    meaning: 'The request is too large, or the member could not read it.',
    next: 'If the data is large, check jute.maxbuffer on the members and in the client configuration.',
  },
  SYSTEMERROR: {
    meaning: 'The member reports an internal error.',
    next: 'See its log for details.',
  },

  NEWCONFIGNOQUORUM: {
    meaning: 'Too few voters of the new configuration are in sync with the leader. No member was changed.',
    next: 'Wait until the new servers have copied the data, then try again.',
  },
  RECONFIGINPROGRESS: {
    meaning: 'Another membership change is still in progress.',
    next: 'Wait until all members are in sync, then try again.',
  },
  RECONFIGDISABLED: {
    meaning: 'The members cannot be changed because the leader runs without reconfigEnabled=true.',
    next: 'Set it in the zoo.cfg of every member. It takes effect at their next start.',
  },
  RECREATED: {
    meaning: 'The node was deleted and created again after you read it. Nothing was written.',
    next: 'Compare your changes with the current data, then save again.',
  },
  UNKNOWN_OUTCOME: {
    meaning:
      'The connection broke after the request was sent, so the request may or may not have taken effect.',
    next: 'It was not retried. Check the node before you try again.',
  },
  TOO_LARGE: {
    meaning: 'A value, path, file or request exceeds a limit. The answer names the limit.',
    next: 'Store large values elsewhere and keep a reference here; import a large tree one subtree at a time.',
  },
  NO_SESSION: {
    meaning: 'This browser is not signed in to Vivarium.',
    next: 'Open the address that `vivarium up` printed in its terminal, or in its container’s log. It works only once; if you open it again, a new one is printed there.',
  },
  SESSION_ENDED: {
    meaning: 'You are not signed in, or your sign-in has ended.',
    next: 'Sign in again. Drafts in open tabs are kept.',
  },
  BAD_TOKEN: {
    meaning: 'The API token is unknown or has expired.',
    next: 'Create a new one with `vivarium token add`.',
  },
  QUOTA_NESTED: {
    meaning: 'A node above or below this one already has a quota, and quotas cannot be nested.',
    next: 'Remove the other quota first.',
  },
  BELOW_CHROOT: {
    meaning: 'ZooKeeper stores quotas in /zookeeper/quota, which a connection with a chroot cannot reach.',
    next: 'Connect without the chroot to read and set them.',
  },
  NO_RIGHT: {
    meaning: 'You do not have the right to do this.',
    next: 'Ask the administrator of this Vivarium for the missing right.',
  },
  BAD_HOST: {
    meaning: 'This server does not accept the host name in the request.',
    next: 'Open the address exactly as `vivarium up` printed it.',
  },
  OTHER_HOST: {
    meaning: 'This server is at {about}, but the request uses a different host name.',
    next: 'Open that address. If you use a proxy, it must forward the Host header: `proxy_set_header Host $http_host;` in nginx, `ProxyPreserveHost On` in Apache.',
  },
  BAD_ORIGIN: {
    meaning: 'The request came from another website.',
    next: 'Open the dashboard at the address of this server.',
  },
  OTHER_ORIGIN: {
    meaning:
      'The configuration file says that the page is at {about}, but the browser uses a different protocol.',
    next: 'Set `publicUrl` in the `server:` section to the address that the browser shows, and restart Vivarium.',
  },
  BAD_REQUEST: {
    meaning: 'The server does not understand this request.',
    next: 'Reload the page; it may be older than the server.',
  },
  TOO_MANY: {
    meaning: 'There are too many open pages, shells or requests at once.',
    next: 'Close other pages of this dashboard, then try again.',
  },
  NOT_FOUND: {
    meaning: 'There is nothing at this address.',
    next: 'Go back to the tree.',
  },
  NOT_EMBEDDED: {
    meaning: 'These members were not started by this Vivarium, so it cannot stop them or cut their links.',
    next: 'Use the tools of the machine they run on.',
  },
  CANNOT_HAND_OVER: {
    meaning: 'Only a leader that runs Vivarium can hand over leadership.',
    next: 'Stop the leader instead. The others elect a new one, and its clients reconnect.',
  },
  NOT_HANDED_OVER: {
    meaning: 'The leader did not change, because no other voter took over.',
    next: 'Check that another voter is running and in sync, then try again.',
  },
  NO_SUCH_MEMBER: {
    meaning: 'The ensemble has no member with this id.',
    next: 'Reload the page; its list of members may be out of date.',
  },
  MEMBER_NOT_RUNNING: {
    meaning: 'The member is not running, so there is nothing to pause or resume.',
    next: 'Restart it first.',
  },
  MEMBER_CANNOT_START: {
    meaning: 'The member could not be restarted.',
    next: 'See vivarium.log in the data folder for the reason.',
  },
  AUDIT_FAILED: {
    meaning: 'The audit record could not be written, so the change was not sent.',
    next: 'Check the disk of the data folder, then try again.',
  },
  DATA_FOLDER_MISSING: {
    meaning: 'The data folder of Vivarium is missing. The change could not be recorded, so it was not sent.',
    next: 'Put the folder back, or create an empty one; then try again. No restart is needed.',
  },
  DATA_FOLDER_READ_ONLY: {
    meaning:
      'The data folder of Vivarium is read-only. The change could not be recorded, so it was not sent.',
    next: 'Allow the user that runs Vivarium to write there; then try again. No restart is needed.',
  },
  DISK_FULL: {
    meaning: 'The disk of the data folder is full. The change could not be recorded, so it was not sent.',
    next: 'Free some space; then try again. No restart is needed.',
  },
  REVIEW_NEEDED: {
    meaning: 'This connection is in "Confirm first" mode: you must review each write before it is sent.',
    next: 'Review the operation, then confirm it.',
  },
  LOCKED: {
    meaning: 'This connection is locked and does not accept writes.',
    next: 'Unlock it by typing its name; it locks itself again after 15 minutes.',
  },
  REASON_SHORT: {
    meaning: 'Unlocking this ensemble needs a reason of at least 10 characters.',
    next: 'Type what you are about to change, and why. It is kept in the audit log.',
  },
  REASON_NEEDED: {
    meaning: 'Each write to this ensemble needs a reason and a ticket.',
    next: 'Fill in both. They are kept in the audit log.',
  },
  APPROVAL_NEEDED: {
    meaning: 'A second person has to approve this within 30 minutes.',
    next: 'Ask somebody who may write here to approve it under Changes in Activity. In an emergency an admin can use "Skip approval…".',
  },
  APPROVAL_LATE: {
    meaning: 'Nobody approved this within 30 minutes. Nothing was written.',
    next: 'Start it again when somebody is available to approve it.',
  },
  OWN_PLAN: {
    meaning: 'You started this, so somebody else has to approve it.',
    next: 'Ask somebody who may write here. In an emergency an admin can use "Skip approval…".',
  },
  PERSON_NEEDED: {
    meaning: 'An API token cannot approve jobs of this ensemble.',
    next: 'Ask somebody who may write here to sign in and approve it under Changes in Activity.',
  },
  OTHERS_LOGIN: {
    meaning:
      'This job ran with a login that another person added to their shell, so its znodes are not shown.',
    next: 'Ask the person who started it.',
  },
  ROOT_UNDELETABLE: {
    meaning: 'The root cannot be deleted. Nothing was written.',
    next: 'Name a znode below it.',
  },
  SHELL_ENDED: {
    meaning: 'The shell session whose login this needs has ended.',
    next: 'Run `addauth` and the command again on the page Shell.',
  },
  SUBTREE_BY_JOB: {
    meaning:
      'Writing to a whole subtree of this ensemble needs approval, for which a script’s shell command cannot wait.',
    next: 'Use the page Tree or Shell, where the job waits until somebody approves it.',
  },
  IDENTITY_SHARED: {
    meaning: 'All users share the connection of this page, so you cannot add credentials to it.',
    next: 'Use `addauth` in zkCli on the page: that session is yours alone.',
  },
  PROTECTED: {
    meaning: 'The path is at or below a protected prefix.',
    next: 'Type the prefix to confirm the write.',
  },
  SET_AT_START: {
    meaning: 'The setting {about} does not allow a less strict safe mode.',
    next: 'Unlock the connection for 15 minutes, or change that setting.',
  },
  OTHER_ENSEMBLE: {
    meaning: 'This belongs to another ensemble: {about}. Nothing was written.',
    next: 'Start Vivarium for that ensemble, and do it there.',
  },
  FILE_DAMAGED: {
    meaning: 'The file {about} in Vivarium’s data folder is damaged or cannot be read, so it is not used.',
    next: 'Restore the file from a backup. vivarium.log in the data folder says what else can be done.',
  },
  NEWER_FORMAT: {
    meaning:
      'This was written by a newer version of Vivarium, and this version cannot read it. Nothing was changed.',
    next: 'Use the newer version of Vivarium.',
  },
  FOUND_MEMBER: {
    meaning: 'The servers that you entered are down, and other members may not get a login. It was not sent.',
    next: 'Try again when one of them is back, or allow found members: edit the connection, or use --trust-found-members.',
  },
  OTHER_TREE: {
    meaning: 'This is not the ensemble that Vivarium was connected to. Nothing was written.',
    next: 'Compare the two at the top of the page, then choose which ensemble this is.',
  },
  LOCKS_EVERYBODY: {
    meaning: 'Nobody could change this ACL again: it grants the admin permission to no usable identity.',
    next: 'Add an entry with that permission, or confirm that the ACL is final. A digest id has the form user:hash.',
  },
  LOCKS_DASHBOARD: {
    meaning: 'This ACL locks the dashboard out: it could neither change the ACL again nor undo this.',
    next: 'Add an entry for the dashboard, authenticate as a user in the ACL first, or confirm anyway.',
  },
  LIMIT_UNKNOWN: {
    meaning:
      'The write exceeds ZooKeeper’s default size limit, and Vivarium could not check jute.maxbuffer on {about}. A member with a lower limit can stop serving.',
    next: 'Check that every member is running and in the connection string, or verify its jute.maxbuffer yourself.',
  },
  JAVA_READ_LIMIT: {
    meaning: 'By default, Java clients such as zkCli cannot read a value above 1,048,487 bytes.',
    next: 'Set jute.maxbuffer on those clients to at least the size of the value plus 88 bytes.',
  },
  KEEPER_DROPS_ACL: {
    meaning:
      'ClickHouse Keeper would drop entries of this ACL without an error, which changes who has access.',
    next: 'Use only digest and auth entries, or world:anyone:cdrwa alone. From 25.7, Keeper also keeps world entries with fewer permissions.',
  },
  KEEPER_SYSTEM_TREE: {
    meaning: 'ClickHouse Keeper keeps its own nodes in /keeper and accepts no writes there.',
    next: 'Choose another path.',
  },
  KEEPER_NO_QUOTAS: {
    meaning: 'ClickHouse Keeper has no quotas.',
    next: 'To limit the size of the whole tree, set max_memory_usage_soft_limit in its configuration.',
  },
  WRONG_NAME: {
    meaning: 'The name you typed does not match.',
    next: 'Type it exactly as it is shown.',
  },
  EPHEMERALS_INSIDE: {
    meaning: 'The subtree contains ephemeral nodes, which belong to live sessions.',
    next: 'Confirm that they should be deleted too. They cannot be restored.',
  },
  SUBTREE_CHANGED: {
    meaning: 'The znodes have changed since the preview. Nothing was written.',
    next: 'Review it again before you continue.',
  },
  LISTING_GONE: {
    meaning: 'The list of children has expired.',
    next: 'Select the children again.',
  },
  START_FAILED: {
    meaning: 'The dashboard of this ensemble could not start.',
    next: "Vivarium's output names the cause. Correct it, and save the ensemble's settings again.",
  },
  STARTING: { meaning: 'Vivarium is starting the dashboard of this ensemble.', next: 'Wait a few seconds.' },
  PARTLY_DONE: {
    meaning: 'The job made some of its writes, but not all.',
    next: 'The result lists each znode that was left, with the reason.',
  },
  NOTHING_WRITTEN: {
    meaning: 'The job could make none of its writes.',
    next: 'The result lists each znode with the reason.',
  },
  CHILDREN_UNREADABLE: {
    meaning: 'The ACL of this znode does not let Vivarium list its children, so they were left out.',
    next: 'Run the job again once the znode can be read.',
  },
  REPLACED_WHILE_WRITTEN: {
    meaning:
      'Another client replaced the znode just as the job wrote it, so the job has overwritten the new znode.',
    next: 'Check its value and its ACL.',
  },
  PARENT_CHANGED: {
    meaning: 'The parent was created, replaced or given another ACL after the preview.',
    next: 'Preview again.',
  },
  PLAN_NOT_READY: {
    meaning: 'The plan does not exist, is not finished, or has failed.',
    next: 'Create a new plan.',
  },
  TOO_MANY_NODES: {
    meaning: 'One job or upload may have at most 2,000,000 znodes.',
    next: 'Choose a smaller subtree.',
  },
  TARGET_INSIDE: {
    meaning: 'The target is the node itself or inside it.',
    next: 'Choose a path outside the subtree.',
  },
  PAST_NOT_KEPT: {
    meaning: 'Vivarium has no record of this moment.',
    next: 'Choose a later moment, or go back to the live view.',
  },
  NO_UNDO: {
    meaning: 'Nothing was written: this job could not be undone, and no preview has said so.',
    next: 'Make a preview, and start the job from it. A script sends the preview’s id as “plan”.',
  },
  NOT_UNDOABLE: {
    meaning: 'This cannot be undone: it was already undone, is too old, or was too large.',
    next: 'Restore the data from an export or from the history, if you have one.',
  },
  JOB_ENDED: {
    meaning: 'The job has already ended or cannot be resumed.',
    next: 'Check its result.',
  },
  TOO_MANY_JOBS: {
    meaning: 'The maximum number of jobs is already running.',
    next: 'Wait for one to end, or cancel one.',
  },
  BAD_UPLOAD: {
    meaning: 'The file is not in a format that Vivarium can import.',
    next: 'Use an export from Vivarium, zkui, ZooNavigator, zk-shell or zoocreeper, a tree in JSON or YAML, a properties file, or lines of /path=value.',
  },
  BACKUP_ARCHIVED: {
    meaning: 'The backup {about} is in an archive class of S3, from which it cannot be read directly.',
    next: 'Restore its objects in S3, for example with aws s3api restore-object, or use another backup.',
  },
  BACKUP_ENCRYPTED: {
    meaning: 'The backup {about} is encrypted, and no secret key that fits it was given.',
    next: 'Use vivarium open or vivarium restore with --identity FILE.',
  },
  BACKUP_DAMAGED: {
    meaning: 'The backup {about} is damaged: its snapshot is missing, does not load, or has changed.',
    next: 'Use another backup, and check the storage.',
  },
  BACKUP_PINNED: { meaning: 'A pinned backup cannot be deleted.', next: 'Unpin it first.' },
  BACKUP_STORE: {
    meaning: 'The backups cannot be read or written: {about}.',
    next: 'Check their folder or bucket, and its permissions.',
  },
  NO_SUCH_SESSION: {
    meaning: 'This session no longer exists.',
    next: 'Refresh the list of sessions.',
  },
  NOT_OUR_SESSION: {
    meaning: 'Vivarium can close sessions only on members that it started; ZooKeeper has no command for it.',
    next: 'Stop the client, or wait until its session times out.',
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
  meaning: 'Vivarium did not finish this request within its own time limit.',
  next: 'Try again. Reading a large tree, a slow network or a busy Vivarium server can cause this.',
};

export function isOwnDeadline({ code, about }: { readonly code: string; readonly about?: string }): boolean {
  return code === 'OPERATIONTIMEOUT' && about === OWN_DEADLINE;
}
