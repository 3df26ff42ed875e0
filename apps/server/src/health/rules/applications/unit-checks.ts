import {
  productOf,
  RETIRED_MS,
  reportsOf,
  type Symptom,
  type SymptomKind,
  unitName,
} from '@vivarium/applications';
import type { UnitStatus } from '@vivarium/contract';
import { isWithin, parentOf } from '@vivarium/jute';
import type { Course } from '../../../base/life-cycle.ts';
import type { ApplicationState } from '../../../features/applications/tracker/state.ts';
import { aboutOf, RULE_IDS, ruleOf } from '../../../features/applications/views/problems.ts';
import { unreadOf } from '../../../features/applications/views/summary.ts';
import type { FindingDraft, Outcome, RuleContext, UnitCheck } from '../../engine/rule.ts';
import { gapsOf } from '../../facts/applications.ts';
import { say } from './say.ts';

/** A holder that keeps its role for less than this does not end a vacancy, ms. */
const SETTLE_MS = 5_000;
const ROOTS_NAMED = 3;

/** Whether an application can have this kind of symptom at all. */
const APPLIES: Readonly<Record<SymptomKind, (state: ApplicationState) => boolean>> = {
  gone: () => true,
  noLeader: ({ model }) => (model.leaders?.length ?? 0) > 0,
  leaderChanges: ({ model }) => (model.leaders?.length ?? 0) > 0,
  unitsDown: ({ model }) => model.units?.some(({ needs }) => needs !== 'provider') === true,
  noProvider: ({ model }) => model.units?.some(({ needs }) => needs === 'provider') === true,
  copiesMissing: ({ model }) => model.units?.some(({ needs }) => needs !== 'provider') === true,
  backlog: ({ model }) => model.backlogs !== undefined,
  failoverOff: ({ application }) => application.words.en.advice.failoverOff !== undefined,
  own: ({ model }) => model.problems !== undefined,
};

interface ApplicationCheck extends UnitCheck {
  readonly state: ApplicationState;
  readonly symptom: Symptom;
}

interface ApplicationRule {
  readonly id: string;
  readonly kind: SymptomKind;
  /** Default: the symptoms of `kind`. */
  readonly symptomsOf?: (state: ApplicationState) => readonly Symptom[];
  readonly holdMsOf?: (symptom: Symptom, state: ApplicationState) => number;
  /** Adds the rule's own details to a finding. */
  readonly amend: (
    found: FindingDraft,
    state: ApplicationState,
    symptoms: readonly Symptom[],
  ) => FindingDraft;
}

/** Says which subjects and units of the applications are broken, and which are unknown. */
export function checkSymptoms(
  all: readonly ApplicationState[],
  { id: rule, kind, holdMsOf, amend, ...own }: ApplicationRule,
  { nowMs, waitMs }: RuleContext,
): Outcome {
  const { symptomsOf = ({ symptoms }) => symptoms.filter((each) => each.kind === kind) } = own;
  const states = all.filter(
    (state) =>
      ruleOf(state, kind) === rule &&
      (rule !== RULE_IDS[kind] || APPLIES[kind](state) || symptomsOf(state).length > 0),
  );
  const failures = states
    .filter(({ isOutdated }) => !isOutdated)
    .flatMap((state) => {
      const { id, root } = state;
      const describe = (group: readonly ApplicationCheck[], sinceMs: number): FindingDraft => {
        const symptoms = group.map(({ symptom }) => symptom);
        const [report] = reportsOf(state, symptoms, nowMs);
        if (report === undefined) throw new Error('a group of symptoms has no report');
        if (group.some((each) => each.state.id !== id)) return leftovers(state, group, nowMs);
        const link = { page: 'applications', search: { app: id } };
        return amend(
          { ...report, subject: { kind: 'znode', name: root, application: id }, link, sinceMs },
          state,
          symptoms,
        );
      };
      return symptomsOf(state).map((symptom): ApplicationCheck => {
        // A unit's own time rules out routine work, so a check-up must not shorten it.
        const ownHoldMs = 'unit' in symptom ? symptom.unit.holdMs : undefined;
        const holdMs = ownHoldMs ?? holdMsOf?.(symptom, state) ?? waitMs(symptom.holdMs);
        const key =
          'leader' in symptom ? symptom.leader.role : 'problem' in symptom ? symptom.problem.key : undefined;
        return {
          key: `${id} ${symptom.key}`,
          about: aboutOf(state, kind, key),
          unit: kind === 'gone' && state.isLeftover ? root : unitOf(symptom),
          // The time since the last read was not observed.
          forMs: holdMs + nowMs - state.readAtMs,
          calmMs: kind === 'noLeader' ? SETTLE_MS : 0,
          datedMs: dateOf(symptom),
          state,
          symptom,
          describe,
        };
      });
    });
  const isUnknown = (course: Course<ApplicationCheck>): boolean =>
    all.some((state) => state.id === course.value.state.id && isHidden(course, state));
  return { failures, isUnknown, gaps: gapsOf(states), isUnused: states.length === 0 };
}

function unitOf(symptom: Symptom): string | undefined {
  return 'unit' in symptom ? unitName(symptom.unit) : 'backlog' in symptom ? symptom.backlog.name : undefined;
}

/** Returns when a symptom began, if something stored says so. A unit whose stored leader has died is not dated. */
function dateOf(symptom: Symptom): number | undefined {
  if (!('unit' in symptom)) return symptom.kind === 'gone' ? symptom.sinceMs : undefined;
  const { copies, degradedMs } = symptom.unit;
  const isStored = symptom.kind === 'copiesMissing' || copies.every(({ state }) => state !== 'leader');
  return (isStored && degradedMs) || undefined;
}

function leftovers(
  { application, root }: ApplicationState,
  group: readonly ApplicationCheck[],
  nowMs: number,
): FindingDraft {
  const roots = group.slice(0, ROOTS_NAMED).map(({ state }) => state.root);
  return {
    subject: { kind: 'znode', name: root === '/' ? root : parentOf(root) },
    link: { page: 'applications', search: {} },
    level: group.every(({ symptom }) => nowMs - symptom.sinceMs >= RETIRED_MS) ? 'advice' : 'now',
    words: say((t, language) => t.leftovers(productOf(application)[language], group.length, roots)),
    value: group.length,
  };
}

/** Whether a state that lacks an earlier symptom still does not refute it. */
function isHidden(
  { value: { symptom, state: then }, phase }: Course<ApplicationCheck>,
  now: ApplicationState,
): boolean {
  const {
    model,
    symptoms: [first],
  } = now;
  if (now.isOutdated) return true;
  // An application without processes shows nothing else. In a crash loop, its pending checks continue afterwards.
  if (first?.kind === 'gone' && then.symptoms[0]?.kind !== 'gone')
    return now.readAtMs - first.sinceMs < (phase === 'firing' ? RETIRED_MS : first.holdMs);
  const denied = [...now.refusals].filter((path) => !then.refusals.has(path));
  const isDenied = denied.length > 0;
  // A service seems unused without its consumers, and served by old metadata without its providers.
  if (symptom.kind === 'noProvider' && mayConcern(denied, symptom.unit.path, now)) return true;
  const isUnread = (): boolean => isDenied || unreadOf(now) !== null;
  if ('unit' in symptom) {
    const status = statusesOf(now).get(unitName(symptom.unit));
    const isWorse = phase === 'firing' && (status === 'noCopy' || status === 'noLeader');
    return status === undefined ? isUnread() : status === 'unknown' || isWorse;
  }
  if (symptom.kind === 'noLeader') {
    const { holder } = model.leaders?.find(({ role }) => role === symptom.leader.role) ?? {};
    return holder === undefined ? isUnread() : holder.is === 'unknown' && !holder.isMasked;
  }
  if (symptom.kind === 'backlog') {
    const backlog = model.backlogs?.find(({ name }) => name === symptom.backlog.name);
    return backlog === undefined
      ? isUnread()
      : backlog.waiting === null || mayConcern(denied, backlog.path, now);
  }
  const hasLostLeader = first?.kind === 'noLeader' && then.model.leaders?.[0]?.holder.is === 'held';
  if (symptom.kind === 'own' && phase === 'firing' && hasLostLeader) return true;
  if (symptom.kind === 'gone' && model.processes?.some(({ state }) => state !== 'gone')) return false;
  return isDenied || (unreadOf(then) === null && isUnread());
}

/** Whether one of `paths` may say something about the znode `subject`, because it lies in no other unit. */
function mayConcern(
  paths: readonly string[],
  subject: string,
  { model: { units = [] } }: ApplicationState,
): boolean {
  if (paths.length === 0) return false;
  const others = new Set(units.map(({ path }) => path).filter((path) => !isWithin(subject, path)));
  const isOfOther = (path: string): boolean =>
    others.has(path) || (path !== '/' && isOfOther(parentOf(path)));
  return !paths.every(isOfOther);
}

const statusesByName = new WeakMap<object, ReadonlyMap<string, UnitStatus | undefined>>();

function statusesOf({
  model: { units = [] },
  statuses,
}: ApplicationState): ReadonlyMap<string, UnitStatus | undefined> {
  const byName =
    statusesByName.get(statuses) ?? new Map(units.map((unit, at) => [unitName(unit), statuses[at]]));
  statusesByName.set(statuses, byName);
  return byName;
}
