import { shellWord } from '@vivarium/base';
import type { FixStep } from '@vivarium/contract';
import { type MemberName, namesOf } from '../engine/subjects.ts';
import { EVERY_MEMBER, SERVING, say, sayOf } from './say.ts';
import { byHand, run, step } from './steps.ts';

// The steps that find the data, save them and check them. A fix ends at the first one that fails.

type Members = readonly MemberName[];

const SAVED = 'saved';
/** Naming it as both folders lets `compare` accept a copy without logs. */
const COPIED = 'COPY,COPY';

export const STOP_CLIENTS = byHand(
  'stopClients',
  say((t) => t.stopClients),
);
export const START_CLIENTS = byHand(
  'startClients',
  say((t) => t.startClients),
);

export function waitUntilServing(members: Members): FixStep {
  const text = sayOf(members, (t) => t.wait);
  return step(members, { kind: 'wait' }, text, { copy: 'zkServer.sh status' });
}

export function savedFolderOf({ address }: MemberName): string {
  return `${SAVED}/${address.replace(/[^\w.-]+/g, '-')}`;
}

/** Stores the tree as each member serves it. A walk reads that member, whereas the tap would read the leader. */
export function save(members: Members): FixStep {
  const copy = members
    .map(
      (each) =>
        `vivarium backup --connect ${shellWord(each.address)} --source walk --to ${savedFolderOf(each)}`,
    )
    .join(' &&\n');
  const text = sayOf(members, (t) => t.exportTree);
  return step(members, { kind: 'export', to: SAVED }, text, { copy, check: say((t) => t.exported) });
}

export const SAVE_ANY_SERVING: FixStep = {
  ...save([SERVING]),
  members: [],
  text: say((t) => t.files.saveAny),
};

export const COMPARE_ANY_SAVED = run(
  [],
  say((t) => t.files.compareAny),
  `${compare(`${SAVED}/*`, SERVING)} --exact`,
);

/** Checks that `serving` has all that was saved from `members`. `isExact` says that nobody has written since. */
export function compareSaved(members: Members, serving: MemberName, { isExact = false } = {}): FixStep {
  const text = say((t) => t.compare.saved(namesOf(members), serving.name));
  const command = compare(members.map(savedFolderOf).join(' '), serving) + (isExact ? ' --exact' : '');
  return run([], text, command, { check: say((t) => (isExact ? t.compare.exact : t.compare.onlySaved)) });
}

/** Checks that `serving` has all that is in the files of `members`. A member that joins drops what its leader lacks. */
export function compareFiles(members: Members, serving: MemberName): FixStep {
  const text = sayOf(members, (t) => t.compare.files);
  const command = compare('DATA_DIR,DATA_LOG_DIR', serving);
  return run(members, text, command, { check: say((t) => t.compare.onlyInFiles) });
}

/** Copies the files of members that do not serve, so that no election can cut writes from the only logs that have them. */
export function copyFiles(members: Members): FixStep {
  const text = sayOf(members, (t) => t.copyFiles);
  const copies = [copyFolder('DATA_DIR', 'DATA_LOG_DIR'), copyFolder('DATA_LOG_DIR', 'DATA_DIR')];
  return run(members, text, ['mkdir COPY', ...copies].join(' && '));
}

/**
 * Returns a command that copies the version-2 of `folder`, which a new disk lacks. It fails for a mistyped folder, and for
 * one above or below the right one. The member's `other` folder may lie inside.
 */
function copyFolder(folder: string, other: string): string {
  const listRest = `find ${folder}/ -type d -exec test {} -ef ${other}/version-2 ';' -prune -o -print`;
  return (
    `if test -e ${folder}/version-2; then cp -aL ${folder}/version-2 COPY; ` +
    `else ls ${folder} && ! ${listRest} | grep /version-2/; fi`
  );
}

/** Checks that `serving` has all that `copyFiles` has kept. */
export function compareCopies(members: Members, serving: MemberName, { isExact = false } = {}): FixStep {
  const text = sayOf(members, (t) => (names) => t.compare.copies(names, serving.name));
  const check = say((t) => (isExact ? t.compare.exact : t.compare.onlySaved));
  return run(members, text, compare(COPIED, serving) + (isExact ? ' --exact' : ''), { check });
}

/** Lists the writes that `copyFiles` has kept and the restored `folder` lacks. It needs no serving member. */
export function previewRestore(members: Members, folder: string): FixStep {
  const text = sayOf(members, (t) => (names) => t.compare.restored(names, folder));
  const command = `vivarium compare ${COPIED} --with RESTORED`;
  return run(members, text, command, { check: say((t) => t.compare.undone) });
}

function compare(sources: string, { address }: MemberName): string {
  return `vivarium compare ${sources} --connect ${shellWord(address)}`;
}

/** Checks that no member has lost its disk. A snapshot proves nothing, because an empty member writes one at its start. */
export function expectLogs(members: Members): FixStep {
  const text = sayOf(members, (t) => t.hasLogs);
  return run(members, text, 'ls version-2/log.*', { folder: 'dataLogDir', check: say((t) => t.logsListed) });
}

/** Checks that no member has a tree in memory that its files may lack. */
export const EXPECT_OUTAGE = step(
  EVERY_MEMBER,
  { kind: 'byHand', task: 'expectOutage' },
  say((t) => t.files.outage),
  {
    copy: 'zkServer.sh status',
    check: say((t) => t.files.noMode),
  },
);

/** Checks that all members but these serve. Of several, none may serve, because it would stop while another is missing. */
export function expectOthers(members: Members): FixStep {
  const text = sayOf(members, (t) => t.files.others);
  const check = say(
    (t) => t.files.othersServe + (members.length > 1 ? t.files.noneServes(namesOf(members)) : ''),
  );
  return step(members, { kind: 'byHand', task: 'expectOthers' }, text, { copy: 'zkServer.sh status', check });
}

/** Checks that members which leave, and are not seen to serve, have no tree in memory that their files may lack. */
export function expectGone(members: Members): FixStep {
  const text = sayOf(members, (t) => t.membership.gone);
  const check = say((t) => t.membership.noMode);
  return step(members, { kind: 'byHand', task: 'expectOutage' }, text, { copy: 'zkServer.sh status', check });
}
