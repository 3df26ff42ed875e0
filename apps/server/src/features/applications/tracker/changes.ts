import {
  type en,
  type Leadership,
  localize,
  nounsOf,
  type Process,
  productOf,
  type Unit,
  unitName,
} from '@vivarium/applications';
import type { TextLanguage } from '@vivarium/base';
import type { LocalText } from '@vivarium/contract';
import type { ApplicationState } from './state.ts';

/** Something that happened to an application between two reads of its model. */
export interface ApplicationChange {
  /** The application's id, its product's name and its root. */
  readonly application: string;
  readonly name: LocalText;
  readonly root: string;
  /** When it was noticed. That is about a second late, or up to 60 s if the server has no recursive watches. */
  readonly atMs: number;
  readonly kind: 'left' | 'joined' | 'leader' | 'noLeader' | 'unitsMoved' | 'unitsDown' | 'unitsBack';
  /** The znode of the process or leadership; the root for units. */
  readonly path: string;
  /** The session of a process that left or joined, or of a leader that is gone or was replaced. */
  readonly session: bigint | null;
  /** In the application's words, without its name or a full stop: "node solr-3:8983 left". */
  readonly text: LocalText;
  /** The same without the names, for when a mask hides the values that they were read from. */
  readonly maskedText: LocalText;
}

/** The processes that have come and gone since the last read. */
export interface ProcessChanges {
  readonly left: readonly Process[];
  readonly joined: readonly { readonly process: Process; readonly isBack: boolean }[];
}

type ChangeTextBuilder = (t: typeof en, language: TextLanguage, isMasked: boolean) => string;
type ChangeDraft = Pick<ApplicationChange, 'kind' | 'path' | 'session'> & {
  readonly texts: ChangeTextBuilder;
};

/** Returns the changes of processes and leaders. */
export function changesOf(
  before: ApplicationState,
  after: ApplicationState,
  moves: ProcessChanges,
): ApplicationChange[] {
  const { application } = after;
  const ofProcess = (
    kind: 'left' | 'joined',
    process: Process,
    verb: typeof kind | 'returned',
  ): ChangeDraft => ({
    kind,
    path: process.path,
    session: process.sessions[0] ?? null,
    texts: (t, language, isMasked) => {
      const noun = application.texts[language].roles[process.role]?.noun ?? process.role;
      return t.change[verb](isMasked ? noun : `${noun} ${process.name}`.trim());
    },
  });
  return worded(after, [
    ...moves.left.map((process) => ofProcess('left', process, 'left')),
    ...moves.joined.map(({ process, isBack }) =>
      ofProcess('joined', process, isBack ? 'returned' : 'joined'),
    ),
    ...(after.model.leaders ?? []).flatMap((leader) => leaderChange(before, after, leader)),
  ]);
}

function worded(
  { id, application, root, readAtMs: atMs }: ApplicationState,
  parts: readonly ChangeDraft[],
): ApplicationChange[] {
  return parts.map(({ texts, ...part }) => ({
    ...part,
    application: id,
    name: productOf(application),
    root,
    atMs,
    text: localize((t, language) => texts(t, language, false)),
    maskedText: localize((t, language) => texts(t, language, true)),
  }));
}

function leaderChange(
  before: ApplicationState,
  { application, model }: ApplicationState,
  current: Leadership,
): ChangeDraft[] {
  const { holder, path, role } = current;
  const previous = before.model.leaders?.find((each) => each.role === role);
  if (previous === undefined || previous.holder.is === 'unknown' || holder.is === 'unknown') return [];
  const [old, by] = [previous.holder, holder].map((each) => (each.is === 'held' ? each.by : null));
  if (old === by && (by === null || previous.sinceMs === current.sinceMs)) return [];
  const session = before.model.processes?.find(({ name }) => name === old)?.sessions[0] ?? null;
  const texts: ChangeTextBuilder = (t, language, isMasked) => {
    const noun = application.texts[language].leaders?.[role] ?? role;
    if (by == null) return t.change.noLeader(noun);
    // A bare number does not read as a name.
    const ownRole = model.processes?.find(({ name }) => name === by)?.role ?? '';
    const who = /^\d+$/.test(by) ? `${application.texts[language].roles[ownRole]?.noun ?? t.node} ${by}` : by;
    return t.change.leader(isMasked ? null : who, noun);
  };
  return [{ kind: by === null ? 'noLeader' : 'leader', path, session, texts }];
}

const leaderOf = ({ copies }: Unit): string | undefined =>
  copies.find(({ state }) => state === 'leader')?.process;
const isDown = (status: string | undefined): boolean =>
  status === 'noCopy' || status === 'noLeader' || status === 'noProvider';

export function unitChangesOf(before: ApplicationState, after: ApplicationState): ApplicationChange[] {
  if (before.statuses === after.statuses) return [];
  const changed = { unitsDown: [] as Unit[], unitsBack: [] as Unit[], unitsMoved: [] as Unit[] };
  const earlier = before.model.units ?? [];
  const key = ({ name, part }: Unit): string => `${name}\n${part}`;
  // Units keep their order, so the index is needed only after some were added or removed.
  let index: Map<string, number> | undefined;
  for (const [position, unit] of (after.model.units ?? []).entries()) {
    const isAligned = earlier[position]?.name === unit.name && earlier[position]?.part === unit.part;
    if (!isAligned) index ??= new Map(earlier.map((each, place) => [key(each), place]));
    const place = isAligned ? position : (index?.get(key(unit)) ?? -1);
    const [old, previous, current] = [earlier[place], before.statuses[place], after.statuses[position]];
    if (old === undefined || previous === 'unknown' || current === 'unknown' || current === 'idle') continue;
    if (isDown(current) !== isDown(previous)) changed[isDown(current) ? 'unitsDown' : 'unitsBack'].push(unit);
    else if (!isDown(current) && old !== unit && unit.needs === 'leader' && leaderOf(old) !== leaderOf(unit))
      changed.unitsMoved.push(unit);
  }
  const parts = (['unitsDown', 'unitsBack', 'unitsMoved'] as const)
    .filter((kind) => changed[kind].length > 0)
    .map(
      (kind): ChangeDraft => ({
        kind,
        path: after.root,
        session: null,
        texts: (t, language, isMasked) => {
          const units = changed[kind];
          const isNamed = after.application.isRegistry === true && units.length === 1 && !isMasked;
          const noun = nounsOf(after.application.texts[language], t).unit;
          return t.change[kind](units.length, noun, isNamed ? unitName(units[0] as Unit) : undefined);
        },
      }),
    );
  return worded(after, parts);
}
