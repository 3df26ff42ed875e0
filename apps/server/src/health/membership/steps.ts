import type { FixAction, FixStep, LocalText } from '@vivarium/contract';
import { shellWord } from '@vivarium/jute';
import { type MemberIdentity, namesOf } from '../engine/subjects.ts';
import type { en } from './en.ts';
import { localize } from './localize.ts';

type Members = readonly MemberIdentity[];
type StepExtras = Partial<Pick<FixStep, 'copy' | 'check'>>;
type Edit = Partial<Pick<Extract<FixAction, { kind: 'configure' }>, 'set' | 'remove'>>;

const SAVED = 'saved';

function step(members: Members, action: FixAction, text: LocalText, more: StepExtras = {}): FixStep {
  const addresses = members.map(({ address }) => address);
  return { members: addresses, action, text, copy: null, check: null, ...more };
}

function translatorOf(members: Members, pick: (t: typeof en) => (names: string) => string): LocalText {
  return localize((t) => pick(t)(namesOf(members)));
}

/** Returns a step that changes nothing. */
export function diagnosticStep(text: LocalText, copy: string | null = null): FixStep {
  return step([], { kind: 'look' }, text, { copy });
}

/** Work outside ZooKeeper. */
export function byHand(task: string, text: LocalText, members: Members = []): FixStep {
  return step(members, { kind: 'byHand', task }, text);
}

/** Edits zoo.cfg. */
export function configure(members: Members, { set = {}, remove = [] }: Edit): FixStep {
  const lines = Object.entries(set).map(([key, value]) => `${key}=${value}`);
  const text = localize((t) => t.configure(namesOf(members), lines.length, remove.join(', ')));
  return step(members, { kind: 'configure', set, add: {}, remove }, text, { copy: lines.join('\n') || null });
}

export function stop(members: Members): FixStep {
  const text = translatorOf(members, (t) => t.stop);
  return step(members, { kind: 'stop' }, text, { copy: 'zkServer.sh stop' });
}

/** Stops members that leave the ensemble. */
export function retire(members: Members): FixStep {
  return { ...stop(members), text: translatorOf(members, (t) => t.retire) };
}

export function start(members: Members): FixStep {
  const text = translatorOf(members, (t) => (members.length > 1 ? t.startInTurn : t.start));
  return step(members, { kind: 'start' }, text, {
    copy: 'zkServer.sh start',
    check: localize((t) => t.started),
  });
}

/** Restarts members in the given order. `inRestartOrder` puts the leader last. */
export function restart(members: Members): FixStep {
  const text = translatorOf(members, (t) => (members.length > 1 ? t.restartInTurn : t.restart));
  const check = localize((t) => t.serves);
  return step(members, { kind: 'restart' }, text, { copy: 'zkServer.sh restart', check });
}

export function waitUntilServing(members: Members): FixStep {
  const text = translatorOf(members, (t) => t.wait);
  return step(members, { kind: 'wait' }, text, { copy: 'zkServer.sh status' });
}

/** Checks that members which leave, and are not seen to serve, have no tree in memory that their files may lack. */
export function expectGone(members: Members): FixStep {
  const text = translatorOf(members, (t) => t.gone);
  const check = localize((t) => t.noMode);
  return step(members, { kind: 'byHand', task: 'expectOutage' }, text, { copy: 'zkServer.sh status', check });
}

function savedFolderOf({ address }: MemberIdentity): string {
  return `${SAVED}/${address.replace(/[^\w.-]+/g, '-')}`;
}

/** Stores the tree as a member serves it. A walk reads that member, whereas the tap would read the leader. */
export function save(member: MemberIdentity): FixStep {
  const copy = `vivarium backup --connect ${shellWord(member.address)} --source walk --to ${savedFolderOf(member)}`;
  const text = localize((t) => t.exportTree(member.name));
  return step([member], { kind: 'export', to: SAVED }, text, { copy, check: localize((t) => t.exported) });
}

/** Checks that a member still has all that was saved from it. `isExact` says that nobody has written since. */
export function compareSaved(member: MemberIdentity, isExact: boolean): FixStep {
  const command = `vivarium compare ${savedFolderOf(member)} --connect ${shellWord(member.address)}${isExact ? ' --exact' : ''}`;
  const text = localize((t) => t.compareSaved(member.name, member.name));
  const check = localize((t) => (isExact ? t.isEqual : t.isExplained));
  return step([], { kind: 'run', command, folder: null }, text, { copy: command, check });
}

/** Checks that `serving` has all that is in the files of `members`. */
export function compareFiles(members: Members, serving: MemberIdentity): FixStep {
  const command = `vivarium compare DATA_DIR,DATA_LOG_DIR --connect ${shellWord(serving.address)}`;
  const text = translatorOf(members, (t) => t.compareFiles);
  return step(members, { kind: 'run', command, folder: null }, text, {
    copy: command,
    check: localize((t) => t.isExplained),
  });
}
