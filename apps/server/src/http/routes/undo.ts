import type { Fault, UndoOffer } from '@vivarium/contract';
import type { MaskDeps } from '../../auth/access/masks.ts';
import { recordReveal, recordUnmask } from '../../auth/access/record-reveal.ts';
import { visibilityOf } from '../../auth/access/visibility.ts';
import { apiError } from '../../base/faults.ts';
import { orRefusal } from '../../tree/tree-reader.ts';
import type { SessionLogins } from '../../writes/acl/identity.ts';
import type { JobChecks } from '../../writes/approval/job-checks.ts';
import type { ZnodeWriter } from '../../writes/execution/znode-writer.ts';
import type { GuardedWrites } from '../../writes/guard/guarded-writes.ts';
import type { EnsembleHandles } from '../../writes/jobs/ensemble-handles.ts';
import { undoScope } from '../../writes/jobs/job-paths.ts';
import type { JobRunner } from '../../writes/jobs/job-runner.ts';
import type { JobSpec } from '../../writes/jobs/job-spec.ts';
import { singleWriteWarnings, undoWarningIn } from '../../writes/operations/single-write.ts';
import { missingParentsOf, needsJob, undoLimits } from '../../writes/operations/undo-plan.ts';
import { type ChangedValuesDeps, changedValues, stepsAt } from '../../writes/own-changes/changed-values.ts';
import { ownHistory } from '../../writes/own-changes/own-history.ts';
import type { ShellSessions } from '../../writes/shell/shell-sessions.ts';
import { overtakenSteps } from '../../writes/undo/overtaken-steps.ts';
import { permitUndo, permitUndoneAcls, unmaskedPaths } from '../../writes/undo/permit-undo.ts';
import { rebaseSteps } from '../../writes/undo/rebase.ts';
import type { Quotas } from '../../writes/znodes/quotas.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

const STEPS_SHOWN = 100;

interface UndoRouteDeps extends ChangedValuesDeps, MaskDeps {
  readonly identity: SessionLogins;
  readonly ensembleHandles: EnsembleHandles;
  readonly writes: GuardedWrites;
  readonly checks: JobChecks;
  readonly writer: ZnodeWriter;
  readonly quotas: Quotas;
  readonly jobs: JobRunner;
  readonly shells: ShellSessions;
}

export const undoRoutes = (deps: UndoRouteDeps): Routes =>
  implementRoutes('undo', {
    'GET /api/undo': async ({ principal, query: { id } }) => {
      const { steps, lost } = await deps.undo.readRecord(id);
      const first = await rebaseSteps(deps.undo, id, steps.slice(0, STEPS_SHOWN));
      const overtaken = await overtakenSteps(first, deps.reader);
      const shown = first.map((step) => ({
        op: step.op,
        path: step.path,
        expectsVersion: 'version' in step ? step.version : null,
        ...(step.op === 'setACL' && step.isWider === true ? { isWider: true } : {}),
        ...(overtaken?.has(step) ? { isSkipped: true } : {}),
      }));
      const unmasked = unmaskedPaths(deps.rules(), steps).size;
      return {
        id,
        path: undoScope(steps).path,
        writes: steps.length,
        steps: shown,
        ...(overtaken === null && { isUnchecked: true }),
        ...(steps.some((step) => step.op === 'setData' && step.isAtomic) && { isAtomic: true }),
        ...(lost === 0 ? {} : { lost }),
        ...(unmasked === 0 ? {} : { unmasked }),
        ...(await undoLimits(steps, deps.reader, (path) => deps.may(principal, 'edit', path))),
      };
    },
    'GET /api/undo/forecast': async (request) => {
      const { op, path, bytes = '0' } = request.query;
      const { ensembleHandles, writes, identity, quotas } = deps;
      const tools = { ...ensembleHandles.current, writes, identity, quotas };
      const warnings = await singleWriteWarnings(
        tools,
        { op, path, bytes: Number(bytes), acl: null },
        authorOf(request),
      );
      return { warning: undoWarningIn(warnings), warnings };
    },
    'GET /api/undo/history': async ({ query: { path } }) => {
      const current = await orRefusal(() => deps.reader.stat(path));
      return ownHistory(deps.undo, path, typeof current === 'string' ? undefined : current);
    },
    'GET /api/undo/values': async (request) => {
      const { id, path, reveal } = request.query;
      const steps = await stepsAt(deps.undo, id, path);
      const times = steps.map(({ write }) => write?.atMs ?? 0);
      const { hadMask, permitReveal } = visibilityOf(deps, request.principal, {
        sinceMs: Math.min(...times),
      });
      const isRevealed = reveal === 'true' && permitReveal(path);
      const values = await changedValues(deps, steps, !isRevealed && hadMask(path));
      if (isRevealed && (values.data?.before !== undefined || values.data?.after !== undefined))
        await recordReveal(deps, [path], authorOf(request));
      return values;
    },
    'POST /api/undo': async (request) => {
      const { body } = request;
      const { id, guard } = body;
      const author = { ...authorOf(request, guard), undoes: id };
      const { steps, lost } = await deps.undo.readRecord(id);
      const [step] = steps.length === 1 ? await rebaseSteps(deps.undo, id, steps) : steps;
      if (step === undefined) throw apiError('NOT_UNDOABLE');
      const spec: JobSpec = { kind: 'undo', ...undoScope(steps), target: null, query: id, body, author };
      permitUndo(deps, steps, author);
      await permitUndoneAcls(deps, steps, author);
      // The only write of a job may not have been applied. An undo job counts its step as needing no change.
      const isInDoubt = deps.jobs
        .list()
        .some(
          (job) =>
            job.id === id && (step.write?.isUnconfirmed || ['interrupted', 'failed'].includes(job.state)),
        );
      const session = deps.shells.loginsFor(id, author);
      const { quotas, writer } = session ?? deps;
      const startJob = async (): Promise<{ job: string }> => {
        const job = await deps.jobs.start(spec, undefined, session);
        deps.shells.noteUndo(id, job.id, author);
        return { job: job.id };
      };
      const lacksParent = async (): Promise<boolean> =>
        'parents' in step && (await missingParentsOf(steps, deps.reader)).length > 0;
      // An earlier undo may have left its temporary ACL entry on a parent, which only a job removes.
      if ('parents' in step && deps.undo.isPartlyUndone(id)) return startJob();
      if (steps.length + lost > 1 || needsJob(step) || isInDoubt || (await lacksParent())) return startJob();
      // One step is a single write: it passes the same checks, but needs neither a job nor an approval.
      deps.checks.permit(spec);
      await deps.checks.permitWrites(spec);
      if (unmaskedPaths(deps.rules(), steps).size > 0) await recordUnmask(deps, step.path, author);
      let undo: UndoOffer | undefined;
      let warnings: Fault[] | undefined;
      try {
        if (step.op === 'setQuota') undo = await quotas.undo(step, author);
        else ({ undo, warnings } = await writer.undo(step, author));
      } catch (error) {
        if (await lacksParent()) return startJob();
        throw error;
      }
      if (undo !== undefined) deps.shells.noteUndo(id, undo.id, author);
      await deps.undo.markUndone(id);
      return { job: null, ...(undo === undefined ? {} : { undo }), ...(warnings && { warnings }) };
    },
  });
