/** Texts for one kind of stored file: the loss if it cannot be read whole, and the fix if it is damaged. */
export interface StoreText {
  readonly lost: string;
  readonly fix: string;
}

const RESTORE = 'To recover the data, stop Vivarium and restore the file from a backup.';

/** English texts for each kind of stored file. The terminal, the log and the page use the same ones. */
export const STORE_TEXTS = {
  accounts: {
    lost: 'Password sign-in is unavailable.',
    fix: 'Restore the file from a backup, or move it aside and recreate the accounts with "vivarium account add".',
  },
  tokens: {
    lost: 'All API tokens are being rejected.',
    fix: 'Restore the file from a backup, or move it aside and create new tokens with "vivarium token add".',
  },
  addedEnsembles: {
    lost: 'Ensembles added in the dashboard are not shown.',
    fix: 'Restore the file from a backup and restart Vivarium, or add the ensembles again.',
  },
  people: { lost: 'The names and groups of users who signed in earlier are missing.', fix: RESTORE },
  key: {
    lost: 'Data that depends on this key is lost: earlier session aliases, or access to the znodes of unfinished jobs.',
    fix: RESTORE,
  },
  guard: {
    lost: 'The safe mode and protected paths are unknown, so writes are locked.',
    fix: 'Restore the file from a backup and restart Vivarium, or unlock writes and set both again.',
  },
  ensemble: {
    lost: 'Vivarium does not recognize this ensemble, so the records in its directory may be missing from the dashboard.',
    fix: RESTORE,
  },
  alerts: { lost: 'Earlier alerts are missing, and open problems will be reported again.', fix: RESTORE },
  backupSchedule: {
    lost: 'No scheduled backups are being made.',
    fix: 'Set the schedule again on the Backups page.',
  },
  mutes: {
    lost: 'Its mutes or maintenance windows no longer apply, so their alerts will be sent.',
    fix: RESTORE,
  },
  events: { lost: 'Some or all earlier events are missing.', fix: RESTORE },
  metrics: { lost: 'The earlier metrics in this file are missing.', fix: RESTORE },
  job: {
    lost: 'The job is not listed and cannot be resumed.',
    fix: 'Restore the file from a backup and restart Vivarium, or delete the job’s directory.',
  },
  results: {
    lost: 'Some or all of the job’s results are missing.',
    fix: 'Run the job again, or delete the file.',
  },
  plan: {
    lost: 'The plan cannot be run or resumed.',
    fix: 'Preview the job again and delete the file.',
  },
  export: { lost: 'The export is incomplete and cannot be downloaded.', fix: 'Export the znodes again.' },
  undo: {
    lost: 'This undo is partial: only the fully recorded steps will be applied.',
    fix: 'Keep the file if you need the undo. Restore the other znodes from the history or from an export.',
  },
  upload: { lost: 'The upload cannot be imported.', fix: 'Delete it and upload the file again.' },
  history: {
    lost: 'Earlier states of the tree that depend on this file cannot be opened.',
    fix: 'Recording is continuing. If the history had to be restarted, the old files are in history/unreadable.',
  },
  activity: {
    lost: 'The writes in this file are missing from Activity, unless they are still in the history.',
    fix: 'No action is needed. The index will be rebuilt from the history.',
  },
  audit: {
    lost: 'The audit log failed its integrity check because records were modified or are missing.',
    fix: 'Restore the log from a backup, and find out who or what changed it.',
  },
  labels: { lost: 'Audit records under an ensemble’s previous title might not be listed.', fix: RESTORE },
  auditEnd: {
    lost: 'The integrity check cannot tell whether the last audit records before this startup are missing.',
    fix: 'Compare the audit log with a backup.',
  },
  other: { lost: 'Its content is being ignored.', fix: 'Restore the file from a backup, or move it aside.' },
} as const satisfies Record<string, StoreText>;
export type StoreKind = keyof typeof STORE_TEXTS;

/** English texts for each problem. `is` follows the name of the file; a `fix` replaces that of the store. */
export const FILE_PROBLEM_TEXTS = {
  damaged: { is: 'is corrupt', fix: null },
  cut: { is: 'is incomplete', fix: null },
  missing: { is: 'is missing', fix: null },
  newer: {
    is: 'was written by a newer version of Vivarium and cannot be read',
    fix: 'Use the newer version.',
  },
  unreadable: { is: 'cannot be read', fix: 'Check its owner and permissions, or move it aside.' },
} as const;
