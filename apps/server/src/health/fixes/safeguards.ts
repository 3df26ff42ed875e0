import type { FixStep } from '@vivarium/contract';
import { shellWord } from '@vivarium/base';
import { type MemberName, namesOf } from '../engine/subjects.ts';
import { say } from './say.ts';
import { byHand, run, step } from './steps.ts';

// The steps that find the data, save them and check them. A fix ends at the first one that fails.

type Members = readonly MemberName[];

const SAVED = 'saved';

export const STOP_CLIENTS = byHand(
  'stopClients',
  say((t) => t.stopClients),
);
export const START_CLIENTS = byHand(
  'startClients',
  say((t) => t.startClients),
);

export function waitUntilServing(members: Members): FixStep {
  const text = say((t) => t.wait(namesOf(members)));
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
  const text = say((t) => t.exportTree(namesOf(members)));
  return step(members, { kind: 'export', to: SAVED }, text, { copy, check: say((t) => t.exported) });
}

/** Checks that `serving` has all that was saved from `members`. `isExact` says that nobody has written since. */
export function compareSaved(members: Members, serving: MemberName, { isExact = false } = {}): FixStep {
  const text = say((t) => t.compare.saved(namesOf(members), serving.name));
  const command = compare(members.map(savedFolderOf).join(' '), serving) + (isExact ? ' --exact' : '');
  return run([], text, command, { check: say((t) => t.compare.onlySaved) });
}

/** Checks that `serving` has all that is in the files of `members`. A member that joins drops what its leader lacks. */
export function compareFiles(members: Members, serving: MemberName): FixStep {
  const text = say((t) => t.compare.files(namesOf(members)));
  const command = compare('DATA_DIR,DATA_LOG_DIR', serving);
  return run(members, text, command, { check: say((t) => t.compare.onlyInFiles) });
}

/** Copies the files of members that do not serve, so that no election can cut writes from the only logs that have them. */
export function copyFiles(members: Members): FixStep {
  const text = say((t) => t.copyFiles(namesOf(members)));
  return run(
    members,
    text,
    'mkdir COPY && cp -a DATA_DIR/version-2 COPY && cp -a DATA_LOG_DIR/version-2 COPY',
  );
}

/** Checks that `serving` has all that `copyFiles` has kept. */
export function compareCopies(members: Members, serving: MemberName): FixStep {
  const text = say((t) => t.compare.copies(namesOf(members)));
  return run(members, text, compare('COPY', serving), { check: say((t) => t.compare.onlySaved) });
}

function compare(sources: string, { address }: MemberName): string {
  return `vivarium compare ${sources} --connect ${shellWord(address)}`;
}

/** Checks that no member has lost its disk. A snapshot proves nothing, because an empty member writes one at its start. */
export function expectLogs(members: Members): FixStep {
  const text = say((t) => t.hasLogs(namesOf(members)));
  return run(members, text, 'ls version-2/log.*', { folder: 'dataLogDir', check: say((t) => t.logsListed) });
}
