import type { Catalogue } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  title: 'Writes on this connection',
  'mode.label': 'Safe mode',
  'mode.open': 'Direct',
  'mode.review': 'Confirm first',
  'mode.locked': 'Locked',
  'says.open': 'Writes are sent without asking for confirmation.',
  'says.review': 'You see the exact operation and confirm it before each write.',
  'says.locked': 'No writes. To unlock for 15 minutes, type the connection’s name.',
  fileDamaged:
    'Locked because guard.json in the data folder was damaged. The protected paths in it are lost: unlock, add them again, and choose a safe mode.',
  onlyOperators: 'Only operators and admins can change these settings.',
  'button.writes': 'Writes: ',
  'button.open': 'direct',
  'button.review': 'confirm first',
  'button.locked': 'locked',
  unlocked: ({ left }) => `Unlocked, ${left} left`,
  unlockName: ({ name }) => `Type ${name} to unlock for 15 minutes`,
  unlock: 'Unlock',
  required: 'required, kept in the audit log',
  'own.locked': 'Writes locked',
  'own.open': 'Unlocked for you',
  'own.unlock': 'Unlock…',
  'own.longer': 'Extend 15 min',
  'unlock.title': 'Unlock writes for 15 minutes',
  'unlock.until': ({ time }) => `Writes are unlocked only for you, until ${time}.`,
  'unlock.clients': ({ n }) =>
    `This ensemble has ${plural(n, 'connection', 'connections')}, including those of Vivarium.`,
  'unlock.reason': ({ n }) => `Reason, kept in the audit log; at least ${n} characters`,
  'unlock.ticket': 'Ticket number, optional',
  'unlock.name': ({ name }) => `Type ${name} to confirm`,
  'unlock.protected': ({ paths }) =>
    `To write at or below ${paths}, you must still type that path each time.`,
  'unlock.approval': 'Writing to a whole subtree still needs a second person’s approval.',
  'unlock.do': 'Unlock for 15 minutes',
  lock: 'Lock now',
  prefixes: 'Protected prefixes',
  'prefixes.note':
    'To confirm a write at or below a protected path, you must type that path. /zookeeper is always protected.',
  'prefixes.add': 'Protect a path',
  'prefixes.path': 'Path',
  'prefixes.drop': ({ path }) => `Stop protecting ${path}`,
  'warnings.title': ({ n }) =>
    `${plural(n, 'warning', 'warnings')} about settings that may not work as intended`,
  'warnings.logged': 'From the log: ',
  'warnings.dismiss': 'Dismiss',
  'unmatched.mask': ({ path }) =>
    `The mask “${path}” matches no znode, so it hides nothing yet. Check its spelling.`,
  'unmatched.protect': ({ path }) =>
    `The protected path “${path}” matches no znode, so it protects nothing yet. Check its spelling.`,
  reason: 'Reason',
  'reason.add': 'Add a reason or ticket',
  ticket: 'Ticket number',
  optional: 'optional, kept in the audit log',
  'protected.is': ({ prefix }) => `Everything at or below ${prefix} is protected.`,
  'protected.type': ({ prefix }) => `Type ${prefix} to confirm`,
  undo: 'Undo',
  'undo.wider': ({ n }) => `Not undone yet: it would give ${plural(n, 'znode', 'znodes')} a wider ACL again.`,
  'undo.widerFinal': ({ n }) =>
    `Not undone yet: it would give ${plural(n, 'znode', 'znodes')} a wider ACL again, and is too large to be undone in turn.`,
  'undo.final': 'Not undone yet: this undo is too large to be undone in turn.',
  'undo.anyway': 'Undo anyway',
  'undo.conflict': ({ path }) =>
    `Nothing was changed. The undo was rejected because ${path} has since been modified or deleted.`,
  'undo.rejected': ({ path, code, meaning }) =>
    `Nothing was changed. The undo was rejected at ${path}. ${code}: ${meaning}`,
  undone: 'Undone',
  'undo.incomplete': 'Not everything was undone. Changes, under Activity, shows what was left, and why.',
  'undo.unknown': 'The result of the undo is unknown. Check the znodes before you try again.',
  undoing: 'Undoing…',
  signOut: 'Sign out',
  'signOut.title': 'Sign out of this browser?',
  'signOut.note':
    'Running jobs continue. To sign in again, open your old sign-in link: Vivarium then prints a new link in its terminal or its container’s log.',
  'person.since': ({ time, way }) =>
    `You signed in ${way} at ${time}. Running jobs continue after you sign out.`,
  'person.password': 'with a local account',
  'person.oidc': 'by single sign-on',
  'person.proxy': 'through the reverse proxy',
  'doubt.title': 'This is not the ensemble you were connected to. Writing is off.',
  'doubt.expected': 'Expected ensemble',
  'doubt.found': 'Ensemble found now',
  'doubt.node': ({ zxid, path, time, czxid }) =>
    `last zxid ${zxid}; ${path} created ${time} by transaction ${czxid}`,
  'doubt.gone': ({ zxid, path }) => `last zxid ${zxid}; ${path} does not exist`,
  'doubt.zxid': ({ zxid }) => `last zxid ${zxid}`,
  'doubt.new': 'Accept as a new ensemble',
  'doubt.newNote':
    'The new ensemble gets its own jobs and undo history. The safe mode and the protected prefixes stay the same.',
  'doubt.same': 'It is the same ensemble',
  'doubt.sameNote': 'Choose this if, for example, the ensemble was restored from a backup.',
  'undo.failed': ({ code, meaning }) => `Not undone. ${code}: ${meaning}`,
} satisfies Catalogue;

export const useGuardTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
