import {
  backUpBody,
  backupFileQuery,
  backupsView,
  oneBackup,
  pinBackupBody,
  saveScheduleBody,
  saveScheduleResult,
} from '../backups/backups.ts';
import type { RouteTable } from './route.ts';

/** Backups of the ensemble. `start` returns at once; `running` in the view shows the progress. */
export const backupsRoutes = {
  'GET /api/backups': { right: 'backup', response: backupsView, timeout: 'patient' },
  'GET /api/backups/file': {
    right: 'backup',
    query: backupFileQuery,
    gives: 'application/gzip',
    proof: 'ticket',
    timeout: 'transfer',
  },
  'POST /api/backups/start': { right: 'backup', body: backUpBody, response: backupsView, timeout: 'patient' },
  'POST /api/backups/pin': {
    right: 'backup',
    body: pinBackupBody,
    response: backupsView,
    timeout: 'patient',
  },
  'POST /api/backups/accept': { right: 'backup', body: oneBackup, response: backupsView, timeout: 'patient' },
  'POST /api/backups/delete': { right: 'backup', body: oneBackup, response: backupsView, timeout: 'patient' },
  'POST /api/backups/schedule': {
    right: 'backup',
    body: saveScheduleBody,
    response: saveScheduleResult,
    timeout: 'patient',
  },
} satisfies RouteTable;
