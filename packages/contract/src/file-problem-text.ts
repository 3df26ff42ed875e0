/** Texts for one kind of stored file: the loss if it cannot be read whole, and the fix if it is damaged. */
export interface StoreText {
  readonly lost: string;
  readonly fix: string;
}

const RESTORE = 'To get them back, stop Vivarium and restore the file from a backup.';

/** English texts for each kind of stored file. The terminal, the log and the page use the same ones. */
export const STORE_TEXTS = {
  accounts: {
    lost: 'Nobody can sign in with a password.',
    fix: 'Restore it from a backup, or move it away and create the accounts again with "vivarium account add".',
  },
  tokens: {
    lost: 'No API token is accepted.',
    fix: 'Restore it from a backup, or move it away and create new tokens with "vivarium token add".',
  },
  addedEnsembles: {
    lost: 'The ensembles that were added on the page are not shown.',
    fix: 'Restore it from a backup and restart Vivarium, or add them again.',
  },
  people: { lost: 'The names and groups of people who signed in earlier are missing.', fix: RESTORE },
  key: {
    lost: 'What depends on this key is lost: earlier aliases of sessions, or access to znodes of unfinished jobs.',
    fix: RESTORE,
  },
  guard: {
    lost: 'The chosen safe mode and the protected paths are unknown, so writes are locked.',
    fix: 'Restore it from a backup and restart Vivarium, or unlock writes and set both again.',
  },
  ensemble: {
    lost: 'Vivarium does not recognize this ensemble, so the records in its folder may not be shown.',
    fix: RESTORE,
  },
  alerts: { lost: 'Earlier alert messages are missing, and open problems are reported again.', fix: RESTORE },
  mutes: { lost: 'Findings that were muted are shown and sent again.', fix: RESTORE },
  events: { lost: 'Some or all earlier events are missing.', fix: RESTORE },
  metrics: { lost: 'The earlier metrics in it are missing.', fix: RESTORE },
  job: {
    lost: 'The job is not listed and cannot be resumed.',
    fix: 'Restore the file from a backup and restart Vivarium, or delete the folder of the job.',
  },
  results: {
    lost: 'Some or all results of the job are missing.',
    fix: 'Run the job again, or delete the file.',
  },
  plan: {
    lost: 'The plan cannot be carried out or resumed.',
    fix: 'Preview the job again, and delete the file.',
  },
  export: { lost: 'The export is incomplete and cannot be downloaded.', fix: 'Export the znodes again.' },
  undo: {
    lost: 'This undo is partial: it applies only the steps that are complete.',
    fix: 'Keep the file if you need the undo. Restore the other znodes from the history or from an export.',
  },
  upload: { lost: 'The upload cannot be imported.', fix: 'Delete it, and upload the file again.' },
  history: {
    lost: 'The earlier states of the tree that depend on it cannot be opened.',
    fix: 'Recording continues. If the history had to start again, its old files are in history/unreadable.',
  },
  activity: {
    lost: 'Its writes are missing from Activity, unless the history still has them.',
    fix: 'Nothing needs to be done: the index is rebuilt from the history.',
  },
  audit: {
    lost: 'Records of the audit log were changed or are missing, so it fails its integrity check.',
    fix: 'Restore it from a backup, and find out who or what changed it.',
  },
  labels: { lost: 'Audit records under an earlier title of an ensemble may not be listed.', fix: RESTORE },
  auditEnd: {
    lost: 'The integrity check cannot tell whether the newest audit records before this start are missing.',
    fix: 'Compare the audit log with a backup.',
  },
  other: { lost: 'Its content is not used.', fix: 'Restore it from a backup, or move it away.' },
} as const satisfies Record<string, StoreText>;
export type StoreKind = keyof typeof STORE_TEXTS;

/** English texts for each problem. `is` follows the name of the file; a `fix` replaces that of the store. */
export const FILE_PROBLEM_TEXTS = {
  damaged: { is: 'is damaged', fix: null },
  cut: { is: 'is incomplete', fix: null },
  missing: { is: 'is missing', fix: null },
  newer: {
    is: 'was written by a newer Vivarium, and this one cannot read it',
    fix: 'Use the newer version.',
  },
  unreadable: { is: 'cannot be read', fix: 'Check its owner and permissions, or move it away.' },
} as const;
