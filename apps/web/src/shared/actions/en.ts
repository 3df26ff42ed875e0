import type { ControlOp, GuardOp, JobKind, ReadOnlyJob, WriteOp } from '@vivarium/contract';
import type { Catalogue } from '../i18n/message.ts';
import { createTexts, type TranslateArea } from '../i18n/texts.ts';

/** No list of events shows the jobs that change nothing. */
type ListedOp = WriteOp | ControlOp | GuardOp | Exclude<JobKind, ReadOnlyJob>;

// One sentence for each audited operation. `\0` marks the place of its target. A key with a colon, for one
// target or effect of an operation, has priority.
export const en = {
  create: '\0 created',
  setData: '\0 changed',
  delete: '\0 deleted',
  setACL: 'Permissions of \0 changed',
  setQuota: 'Quota of \0 changed',
  multi: '\0 written',
  deleteTree: '\0 deleted, with everything below',
  cleanup: 'Znodes below \0 cleaned up',
  copy: '\0 copied',
  move: '\0 moved',
  acl: 'Permissions of \0 and below changed',
  import: 'Imported into \0',
  undo: 'Changes to \0 undone',
  'undo:create': '\0 created again by an undo',
  'undo:delete': '\0 deleted by an undo',
  restore: '\0 restored to an earlier state',
  kill: '\0 stopped',
  restart: '\0 started',
  pause: '\0 paused',
  resume: '\0 resumed',
  handOver: 'Leadership handed over by \0',
  isolate: '\0 cut off from the others',
  rejoin: '\0 reconnected to the other members',
  cut: 'Link between \0 cut',
  heal: 'Link between \0 restored',
  mute: 'Finding \0 muted',
  unmute: 'Finding \0 unmuted',
  'backup start': 'Backup started',
  'backup pin': 'Backup \0 pinned',
  'backup unpin': 'Backup \0 unpinned',
  'backup delete': 'Backup \0 deleted',
  'backup download': 'Backup \0 downloaded',
  closeSession: 'Session \0 ended',
  scenario: 'Scenario \0 started',
  'demo on': 'Demo workload \0 started',
  'demo off': 'Demo workload \0 stopped',
  'demo pause': 'Demo paused',
  'demo resume': 'Demo resumed',
  'demo remove': 'Data of the demo workload \0 removed',
  'demo remove:all': 'All demo data removed',
  'ensemble add': 'Ensemble \0 added',
  'ensemble remove': 'Ensemble \0 removed',
  mode: 'Safe mode set to \0',
  'mode:open': 'Safe mode set to “Direct”',
  'mode:review': 'Safe mode set to “Confirm first”',
  'mode:locked': 'Safe mode set to “Locked”',
  unlock: 'Writes unlocked',
  lock: 'Writes locked',
  protect: 'Protected paths set to \0',
  'protect:': 'List of protected paths cleared',
  accept: 'Changed tree accepted as the same ensemble',
  'accept:new': 'Changed tree accepted as a new ensemble',
  approve: 'Job on \0 approved',
  goAlone: 'Job on \0 started without a second person',
  reveal: 'Masked data of \0 revealed',
  addAuth: 'ZooKeeper login (\0) added',
  'sign-in': 'Signed in',
  'sign-out': 'Signed out',
  'set-password': 'Password set',
  unknown: ({ op }) => `Action “${op}” run on \0`,
} satisfies Catalogue & Record<ListedOp, string>;

export const useActionTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type ActionTranslate = TranslateArea<typeof en>;
