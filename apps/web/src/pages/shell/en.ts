import type { Catalogue } from '../../shared/i18n/message.ts';
import { createTexts, type TranslateArea } from '../../shared/i18n/texts.ts';

/** Texts of the zkCli page. Commands and their output are the same in every language. */
export const en = {
  title: 'Shell',
  caption: 'Run zkCli.sh or four-letter commands, such as mntr | grep watch. This page uses its own session.',
  badPipeline:
    'A four-letter command can only be piped to grep, with -i, -v, or -E and one valid pattern. Example: mntr | grep -i watch',
  log: 'Commands and output',
  line: 'Command',
  prompt: 'Command (zkCli.sh syntax)',
  run: 'Run',
  runAll: ({ n }) => `Run ${n} commands`,
  block: ({ n }) => `${n} commands. Press Enter to run them in order, stopping at the first failure.`,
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
  unknown: ({ command }) => `Unknown command: ${command}. Available commands:`,
  silent: 'Done, no output.',
  exit: ({ code }) => `exit code ${code}`,
  cutLines: ({ n }) =>
    `Only the first ${n} lines are shown. Narrow the command, or run “vivarium cli” in a terminal.`,
  cutTime: ({ read, write }) =>
    `Stopped at the dashboard’s time limit (${read} s, or ${write} s for a command that writes). The Activity page lists any changes that were made. To run longer commands, use “vivarium cli” in a terminal.`,
  terminalOnly: ({ command }) =>
    `${command} only works in a terminal. This page opens its session automatically and closes it when idle.`,
  sessionAnew:
    'This page’s previous session has ended. Its identities (addauth) and watches do not carry over to the new session.',
  watch: 'Watch event',
  held: 'The command was not run.',
  empty: 'Type a command, such as ls /. Available commands:',
  'ask.review':
    'This command will change data and has not run yet. Press Enter to run it. You can undo it afterward.',
  'ask.earlier': 'This command will change data and has not run yet. You can undo it afterward.',
  'final.ensemble': 'This command will change the ensemble itself and cannot be undone.',
  'final.ephemeral':
    'This cannot be undone because an ephemeral znode belongs to the session that created it.',
  'final.unreadable':
    'This cannot be undone because this session does not have permission to read the znode’s value or its full ACL.',
  'final.refused':
    'Undo may fail because an ACL, a hard quota, or jute.maxbuffer would block the reverse write.',
  'final.busy':
    'This cannot be undone because other clients are changing the znode faster than Vivarium can save its state.',
  'final.run': 'Run without undo',
  'acl.start': ({ n }) => (Number(n) === 1 ? 'Set 1 ACL' : `Set ${n} ACLs`),
  undo: 'Undo…',
  undone: 'Undone.',
  'held.cut': ({ value }) =>
    `Only “${value}” would be used as the value; the words after it would be ignored. Put the whole value in double quotes, or in single quotes if it contains double quotes.`,
  'held.acl': ({ value }) =>
    `Only “${value}” would be used as the value; the next word would be read as the ACL. Put the whole value in double quotes, or in single quotes if it contains double quotes.`,
  'held.comment':
    '“#” starts a comment only at the beginning of a line. Move the comment to its own line, or put the whole value in quotes if “#” is part of it.',
  'held.run': 'Run anyway',
  review: 'Run the command as written',
  confirmRun: 'Run',
  completions: 'Completions',
  more: ({ n }) => `${n} more; keep typing to narrow the list`,
  noCompletion: 'No completions.',
  'help.addWatch':
    'add a persistent watch; PERSISTENT_RECURSIVE mode (default) covers the subtree, PERSISTENT only the znode',
  'help.addauth': 'add an identity to this session',
  'help.close': 'works only in a terminal (vivarium cli)',
  'help.config': 'show the ensemble’s configuration',
  'help.connect': 'works only in a terminal (vivarium cli)',
  'help.create': 'create a znode: -s sequential, -e ephemeral, -c container, -t TTL in ms',
  'help.delete': 'delete a znode that has no children',
  'help.deleteall': 'delete a znode and all its descendants',
  'help.delquota': 'remove a quota',
  'help.du': 'show data size and znode count under a path, largest first',
  'help.find': 'find znodes by partial name or by a pattern with * and ?',
  'help.grep': 'search the data of a znode and its descendants; -i ignores case, -l lists only paths',
  'help.tree': 'show a znode and its descendants as a tree; -L limits the depth',
  'help.get': 'show a znode’s data; -b as Base64, -x as hex, -s adds its stat, -w sets a one-time watch',
  'help.getAcl': 'show a znode’s ACL',
  'help.getAllChildrenNumber': 'count all descendants of a znode',
  'help.getEphemerals': 'list this session’s ephemeral znodes',
  'help.help': 'show this list of commands',
  'help.history': 'list recent commands with their numbers',
  'help.listquota': 'show a quota’s limits and usage',
  'help.ls': 'list children; -R all descendants, -s adds the stat, -w sets a one-time watch',
  'help.printwatches': 'turn printing of watch events on or off',
  'help.exit': 'works only in a terminal (vivarium cli)',
  'help.quit': 'works only in a terminal (vivarium cli)',
  'help.handover': 'hand over leadership to another voter',
  'help.reconfig': 'change the ensemble’s membership',
  'help.redo': 'rerun a command from the history',
  'help.removewatches': 'remove watches from a znode',
  'help.set': 'set a znode’s data; -b from Base64; with -v, only if its version matches',
  'help.setAcl': 'set a znode’s ACL; -R includes all descendants',
  'help.setquota': 'set a quota on znode count (-n soft, -N hard) or bytes (-b soft, -B hard)',
  'help.stat': 'show a znode’s stat',
  'help.sync': 'wait until this session’s member has caught up with the leader',
  'help.version': 'show the shell’s version',
  'help.whoami': 'show this session’s identities',
} satisfies Catalogue;

export const useShellTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type ShellTexts = TranslateArea<typeof en>;
