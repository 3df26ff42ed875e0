import type { Catalogue } from '../../shared/i18n/message.ts';
import { createTexts, type TranslateArea } from '../../shared/i18n/texts.ts';

/** Texts of the zkCli page. Commands and their output are the same in every language. */
export const en = {
  title: 'Shell',
  caption: 'zkCli.sh commands in this page’s own session, and four-letter commands such as mntr | grep watch',
  badPipeline:
    'Only grep can follow a four-letter command, with -i, -v or -E and one valid pattern: mntr | grep -i watch',
  log: 'Commands and output',
  line: 'Command',
  prompt: 'Command, as in zkCli.sh',
  run: 'Run',
  runAll: ({ n }) => `Run ${n} commands`,
  block: ({ n }) => `${n} commands. Enter runs them one after the other and stops at the first that fails.`,
  'block.ask': ({ n, writes }) =>
    Number(writes) === Number(n)
      ? `All ${n} commands can change data. Press Enter to run them all, or edit the text to cancel.`
      : `${writes} of ${n} commands can change data. Press Enter to run them all, or edit the text to cancel.`,
  notRun: ({ n }) =>
    Number(n) === 1 ? 'Stopped here. This command was not run:' : `Stopped here. ${n} commands were not run:`,
  'notRun.write': 'Edit these commands',
  keys: 'Tab completes, ↑ ↓ browse history, Shift+Enter adds a line, Ctrl+L clears the output, Esc then Tab leaves the field',
  clear: 'Clear',
  cleared: 'Cleared. “help” lists the commands.',
  copy: 'Copy output',
  copied: 'Copied',
  again: 'Edit this command again',
  running: 'Running…',
  unknown: ({ command }) => `Unknown command: ${command}. All commands:`,
  silent: 'Done, no output.',
  exit: ({ code }) => `exit code ${code}`,
  cutLines: ({ n }) =>
    `Only the first ${n} lines are shown. Narrow the command, or run “vivarium cli” in a terminal.`,
  cutTime: ({ read, write }) =>
    `Stopped at this page’s time limit: ${read} s, or ${write} s for a command that writes. Activity lists the changes that were made. To run longer commands, use “vivarium cli” in a terminal.`,
  terminalOnly: ({ command }) =>
    `${command} only works in a terminal. This page opens its session automatically and closes it when idle.`,
  sessionAnew:
    'The previous session of this page has ended. Its identities (addauth) and watches do not carry over to the new session.',
  watch: 'Watch event',
  held: 'The command was not run.',
  empty: 'Type a command, such as ls /. All commands:',
  'ask.review': 'This command changes data, and has not run yet. You can undo it afterwards.',
  'final.ensemble': 'This command changes the ensemble itself. It cannot be undone.',
  'final.ephemeral':
    'This cannot be undone, because an ephemeral node belongs to the session that created it.',
  'final.unreadable':
    'This cannot be undone, because this session may not read the znode’s value or its whole ACL.',
  'final.refused': 'The undo may fail: an ACL, a hard quota or jute.maxbuffer forbids the reverse write.',
  'final.busy': 'This cannot be undone, because other clients change the znode faster than it can be saved.',
  'final.run': 'Run without undo',
  'acl.start': ({ n }) => (Number(n) === 1 ? 'Set 1 ACL' : `Set ${n} ACLs`),
  undo: 'Undo…',
  undone: 'Undone.',
  'held.cut': ({ value }) =>
    `Only “${value}” would be taken as the value, without the words after it. Put the whole value in quotes, or in single quotes if it contains double ones.`,
  'held.run': 'Run it anyway',
  review: 'Run the command as written',
  confirm: ({ prefix }) => `Type ${prefix} to confirm`,
  reason: 'Reason',
  ticket: 'Ticket',
  confirmRun: 'Run',
  completions: 'Completions',
  more: ({ n }) => `${n} more; keep typing to narrow the list`,
  noCompletion: 'No completions.',
  'help.addWatch':
    'add a persistent watch; mode PERSISTENT_RECURSIVE (default) covers the subtree, PERSISTENT only the node',
  'help.addauth': 'add an identity to this session',
  'help.close': 'works only in a terminal (vivarium cli)',
  'help.config': 'the ensemble’s configuration',
  'help.connect': 'works only in a terminal (vivarium cli)',
  'help.create': 'create a node: -s sequential, -e ephemeral, -c container, -t TTL in ms',
  'help.delete': 'delete a node that has no children',
  'help.deleteall': 'delete a node and all below it',
  'help.delquota': 'remove a quota',
  'help.du': 'bytes of data and number of nodes below a path, largest first',
  'help.find': 'find nodes by a part of their name, or by a pattern with * and ?',
  'help.grep': 'find text in the data of a node and all below it; -i ignores case, -l lists only paths',
  'help.tree': 'draw a node and all below it; -L limits the depth',
  'help.get': 'show the data of a node; -b as Base64, -x as hex, -s adds its stat, -w sets a one-time watch',
  'help.getAcl': 'the ACL of a node',
  'help.getAllChildrenNumber': 'count all descendants of a node',
  'help.getEphemerals': 'ephemeral nodes of this session',
  'help.help': 'show this list of commands',
  'help.history': 'recent commands with their numbers',
  'help.listquota': 'limits and usage of a quota',
  'help.ls': 'list children; -R all descendants, -s adds the stat, -w sets a one-time watch',
  'help.printwatches': 'turn the printing of watch events on or off',
  'help.exit': 'works only in a terminal (vivarium cli)',
  'help.quit': 'works only in a terminal (vivarium cli)',
  'help.handover': 'hand over leadership to another voter',
  'help.reconfig': 'change the members of the ensemble',
  'help.redo': 'rerun a command from the history',
  'help.removewatches': 'remove watches from a node',
  'help.set': 'set the data of a node; -b from Base64; with -v, only if its version matches',
  'help.setAcl': 'set the ACL; -R also for everything below',
  'help.setquota': 'set a quota on nodes (-n soft, -N hard) or bytes (-b soft, -B hard)',
  'help.stat': 'the stat of a node',
  'help.sync': 'wait until this session’s member has caught up with the leader',
  'help.version': 'version of this shell',
  'help.whoami': 'the identities of this session',
} satisfies Catalogue;

export const useShellTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type ShellTexts = TranslateArea<typeof en>;
