import { setRequestBytes } from '@vivarium/client';
import { type PlanReplacements, REPLACEMENTS_SHOWN } from '@vivarium/contract';
import { isWithin, Perms } from '@vivarium/jute';
import { type Bytes, type ReplacedText, replaceText } from '@vivarium/values';
import { apiError } from '../../base/faults.ts';
import { systemPathOf } from '../jobs/ensemble-handles.ts';
import { syncWithLeader } from '../jobs/read-subtree.ts';
import { type CurrentNodeResult, currentReaderOf, isSameData } from '../plans/current-node.ts';
import { oldValueOf } from '../plans/excerpt.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import { base64, contentOf } from '../plans/step.ts';
import { StepChecks, warningsField } from '../plans/step-checks.ts';
import { toUndoChange } from '../plans/undo-needs.ts';
import { syntaxWarningOf } from '../plans/value-syntax.ts';
import { readSelection } from './read-selection.ts';

const CHUNK = 32;
/** Characters that a plan shows on each side of a match. */
const AROUND = 30;
/** Like ephemeral znodes, such values are outside the scope of a replace. Repeating it would not change them. */
const NEVER_REPLACED: readonly string[] = ['BINARY', 'ENCODED', 'TEXT_ABSENT'];

/** Plans replacing a text in the current values of the znodes that a search has found. */
export async function planReplace(planning: PlannerContext<'replacePlan' | 'replace'>): Promise<void> {
  const { job, context, draft } = planning;
  // Only the preview knows the texts, so a job whose preview has lost its steps cannot plan for itself.
  if (!job.is('replacePlan')) throw apiError('PLAN_NOT_READY');
  draft.report.names('change', 'replacements', 'same', 'masked', 'skipped', 'failed');
  const { skipped, isChecked, hasChanged } = await readSelection(
    job,
    context,
    { ...job.spec.body, path: job.spec.path },
    { deletes: false },
  );
  for (const [why, path] of skipped) draft.leaveOut('kept', path, why);
  const { isPartial, under = job.spec.path } = job.spec.body;
  if (isPartial) draft.leaveOut('failed', under, 'NOT_SEARCHED');
  const paths = job.spec.body.paths.filter((path) => isChecked({ op: 'change', path }));
  // The plan could not show the differences of a masked value, and its row would say that the value has the text.
  const { hasMask } = context.ensembleHandles.current.rules();
  const open = paths.filter((path) => !hasMask(path));
  draft.report.add('masked', paths.length - open.length);
  job.usesMasked ||= open.length < paths.length;
  await syncWithLeader(job, context);
  const checks = await StepChecks.open(job, context, job.spec.path);
  const read = currentReaderOf(job, context);
  job.expect(open.length);
  for (let from = 0; from < open.length; from += CHUNK) {
    const chunk = open.slice(from, from + CHUNK);
    const nodes = await Promise.all(chunk.map((path) => read(path)));
    for (const [index, path] of chunk.entries()) {
      const node = nodes[index] ?? null;
      if (node !== null && node !== 'NOAUTH' && hasChanged(path, node.stat))
        throw apiError('SUBTREE_CHANGED');
      const refusal = await planValue({ job, context, draft }, checks, path, node);
      if (refusal !== null)
        draft.leaveOut(NEVER_REPLACED.includes(refusal) ? 'skipped' : 'failed', path, refusal);
    }
    await draft.flush();
    job.advance(chunk.length);
  }
}

/** Adds the step for one value, or returns why the value cannot be changed. */
async function planValue(
  { job, context, draft }: PlannerContext<'replacePlan'>,
  checks: StepChecks,
  path: string,
  node: CurrentNodeResult,
): Promise<string | null> {
  const wanted = job.spec.body;
  if (isWithin(path, systemPathOf(context.ensembleHandles.current))) return 'PROTECTED';
  if (node === null) return 'NONODE';
  if (node === 'NOAUTH' || node.value.is !== 'known') return 'NOAUTH';
  if (node.made.kind === 'ephemeral') {
    draft.leaveOut('skipped', path, context.aliasOf(node.stat.ephemeralOwner));
    return null;
  }
  const old = (node.value.data ?? new Uint8Array()) as Bytes;
  const replaced = replaceText(old, wanted);
  if (typeof replaced === 'string') return replaced;
  const { bytes, matches, insideWords } = replaced;
  if (insideWords > 0 && wanted.wholeWords === undefined) throw apiError('INSIDE_WORD');
  if (matches.length === 0 && insideWords > 0) {
    draft.leaveOut('kept', path, 'insideWord');
    return null;
  }
  if (matches.length === 0) return 'TEXT_ABSENT';
  if (isSameData(old, bytes)) {
    draft.addSame(path, contentOf(node.stat));
    return null;
  }
  if (!(await checks.fits(setRequestBytes(path, bytes.length)))) return 'TOO_LARGE';
  const growth = bytes.length - old.length;
  const undo = toUndoChange(path, old.length);
  const warnings = await checks.warningsOf({
    path,
    perms: Perms.write,
    of: node.acl.entries,
    bytes: growth,
    undo,
  });
  if (insideWords > 0 && !wanted.wholeWords) warnings.push('insideWord');
  warnings.push(...(await syntaxWarningOf(path, old, bytes)));
  draft.add({
    op: 'change',
    path,
    expects: contentOf(node.stat),
    data: { before: oldValueOf(old, bytes), after: base64(bytes) },
    replacements: shown(replaced, wanted.replacement),
    ...warningsField(warnings),
  });
  draft.report.add('change');
  draft.report.add('replacements', matches.length);
  draft.report.item('change', path, { detail: 'data' });
  return null;
}

/** Returns the matches, each with what stands around it on its line, up to the neighbouring match. */
function shown({ text, matches }: ReplacedText, replacement: string): PlanReplacements {
  const places = matches.slice(0, REPLACEMENTS_SHOWN).map(([from, to], index) => {
    const start = Math.max(from - AROUND, matches[index - 1]?.[1] ?? 0);
    const end = Math.min(to + AROUND, matches[index + 1]?.[0] ?? text.length);
    // A cut can split a surrogate pair.
    const lead = text.slice(start, from).replace(/^.*[\r\n]|^\p{Surrogate}/su, '');
    const tail = text.slice(to, end).replace(/[\r\n].*|\p{Surrogate}$/su, '');
    const goesOn = (offset: number): boolean => /[^\r\n]/.test(text[offset] ?? '');
    return {
      lead: goesOn(from - lead.length - 1) ? `…${lead}` : lead,
      old: text.slice(from, to),
      tail: goesOn(to + tail.length) ? `${tail}…` : tail,
    };
  });
  return { text: replacement, count: matches.length, places };
}
