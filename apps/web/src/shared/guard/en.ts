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
  'says.review': 'You review and confirm the exact operation before each write.',
  'says.locked': 'Writes are disabled. To unlock them for 15 minutes, type the connection name.',
  fileDamaged:
    'Writes are locked because guard.json in the data directory was corrupt, and its protected paths were lost. Unlock writes, add the paths again, and choose a safe mode.',
  onlyOperators: 'Only operators and admins can change these settings.',
  'button.writes': 'Writes: ',
  'button.open': 'direct',
  'button.review': 'confirm first',
  'button.locked': 'locked',
  unlocked: ({ left }) => `Unlocked, ${left} left`,
  unlockName: ({ name }) => `Type ${name} to unlock for 15 minutes`,
  unlock: 'Unlock',
  required: 'required, recorded in the audit log',
  'own.locked': 'Writes locked',
  'own.open': 'Unlocked for you',
  'own.unlock': 'Unlock…',
  'own.longer': 'Extend 15 min',
  'unlock.title': 'Unlock writes for 15 minutes',
  'unlock.until': ({ time }) => `Writes will be unlocked for you only, until ${time}.`,
  'unlock.clients': ({ n }) =>
    `This ensemble has ${plural(n, 'connection', 'connections')}, including Vivarium’s own.`,
  'unlock.reason': ({ n }) => `Reason (at least ${n} characters, recorded in the audit log)`,
  'unlock.ticket': 'Ticket number (optional)',
  'unlock.name': ({ name }) => `Type ${name} to confirm`,
  'unlock.protected': ({ paths }) =>
    `To write at or below ${paths}, you will still need to type the path each time.`,
  'unlock.approval': 'Writing to a whole subtree will still require a second person’s approval.',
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
  badConfig: 'The configuration file contains an error. The last valid version is still in use.',
  'warnings.logged': 'From the log: ',
  'warnings.dismiss': 'Dismiss',
  'unmatched.mask': ({ path }) =>
    `The mask “${path}” does not match any znode, so it is not hiding anything yet. Check the spelling.`,
  'unmatched.protect': ({ path }) =>
    `The protected path “${path}” does not match any znode, so it is not protecting anything yet. Check the spelling.`,
  reason: 'Reason',
  'reason.add': 'Add a reason or ticket',
  ticket: 'Ticket number',
  optional: 'optional, recorded in the audit log',
  'protected.is': ({ prefix }) => `Everything at or below ${prefix} is protected.`,
  'protected.type': ({ prefix }) => `Type ${prefix} to confirm`,
  undo: 'Undo',
  'undo.wider': ({ n }) =>
    `Not undone yet: this would restore a more permissive ACL on ${plural(n, 'znode', 'znodes')}.`,
  'undo.widerFinal': ({ n }) =>
    `Not undone yet: this would restore a more permissive ACL on ${plural(n, 'znode', 'znodes')}, and the undo is too large to be reversed.`,
  'undo.final': 'Not undone yet: this undo is too large to be reversed.',
  'undo.retry': 'Retry undo',
  'undo.anyway': 'Undo anyway',
  'undo.conflict': ({ path }) =>
    `Nothing was changed. The undo was rejected because ${path} has since been modified or deleted.`,
  'undo.rejected': ({ path, code, meaning }) =>
    `Nothing was changed. The undo was rejected at ${path}. ${code}: ${meaning}`,
  'undone.setData': ({ subject }) => `Undid the change to ${subject}`,
  'undone.delete': ({ subject }) => `Undid the creation of ${subject}`,
  'undone.create': ({ subject }) => `Undid the deletion of ${subject}`,
  'undone.setACL': ({ subject }) => `Undid the ACL change on ${subject}`,
  'undone.setQuota': ({ subject }) => `Undid the quota change on ${subject}`,
  'undone.reported': ({ reported }) => `Undid “${reported}”`,
  'undone.znodes': ({ n, path }) => `${plural(n, 'znode', 'znodes')} in ${path}`,
  'undone.many': ({ n, path }) => `Undid ${plural(n, 'write', 'writes')}, including one to ${path}`,
  'undo.requested': 'The undo is waiting for approval. You can withdraw it under Jobs in the top bar.',
  requestApproval: 'Request approval',
  'input.question': 'Discard what you entered?',
  'input.keep': 'Keep editing',
  'input.discard': 'Discard',
  'undo.rejectedBy': ({ who }) => `${who} rejected the undo.`,
  'undo.canceled': 'The undo was canceled. Nothing was changed.',
  'undo.incomplete': 'Some changes were not undone. For details, open Jobs in the top bar.',
  'undo.unknown': 'The result of the undo is unknown. Check the znodes before you try again.',
  undoing: 'Undoing…',
  signOut: 'Sign out',
  'signOut.unsaved': ({ n, paths }) =>
    `Signing out will discard unsaved changes to ${plural(n, 'znode', 'znodes')}: ${paths}`,
  'signOut.discard': 'Discard and sign out',
  'signOut.title': 'Sign out of this browser?',
  'signOut.note':
    'Running jobs will continue. To sign in again, open your old sign-in link. Vivarium will then print a new link to its terminal or container log.',
  'person.since': ({ time, way }) =>
    `You signed in ${way} at ${time}. Running jobs will continue after you sign out.`,
  'person.password': 'with a local account',
  'person.oidc': 'with single sign-on',
  'person.proxy': 'through the reverse proxy',
  'doubt.title': 'This is not the ensemble you were connected to. Writes are disabled.',
  'doubt.expected': 'Expected ensemble',
  'doubt.found': 'Current ensemble',
  'doubt.node': ({ zxid, path, time, czxid }) =>
    `last zxid ${zxid}; ${path} created ${time} by transaction ${czxid}`,
  'doubt.gone': ({ zxid, path }) => `last zxid ${zxid}; ${path} does not exist`,
  'doubt.zxid': ({ zxid }) => `last zxid ${zxid}`,
  'doubt.new': 'Accept as a new ensemble',
  'doubt.newNote':
    'The new ensemble will have its own jobs and undo history. The safe mode and protected prefixes will stay the same.',
  'doubt.same': 'It is the same ensemble',
  'doubt.sameNote': 'Choose this if, for example, the ensemble was restored from a backup.',
  'undo.failed': ({ code, meaning }) => `Not undone. ${code}: ${meaning}`,
} satisfies Catalogue;

export const useGuardTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
