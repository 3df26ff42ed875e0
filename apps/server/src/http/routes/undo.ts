import { refuse } from '../../base/faults.ts';
import type { MayHere } from '../../base/principal.ts';
import type { GuardedWrites } from '../../writes/guard/guarded-writes.ts';
import type { UndoStore } from '../../writes/guard/undo-store.ts';
import type { JobRunner } from '../../writes/jobs/job-runner.ts';
import type { Quotas } from '../../writes/znodes/quotas.ts';
import type { ZnodeWriter } from '../../writes/znodes/znode-writer.ts';
import { authorOf } from './author-of.ts';
import { implement, type Routes } from './implement.ts';

const STEPS_SHOWN = 100;

interface UndoRouteDeps {
  readonly undo: UndoStore;
  readonly writes: GuardedWrites;
  readonly writer: ZnodeWriter;
  readonly quotas: Quotas;
  readonly jobs: JobRunner;
  readonly may: MayHere;
}

export const undoRoutes = (deps: UndoRouteDeps): Routes =>
  implement('undo', {
    'GET /api/undo': async ({ query: { id } }) => {
      const steps = await deps.undo.read(id);
      const shown = steps.slice(0, STEPS_SHOWN).map((step) => ({
        op: step.op,
        path: step.path,
        expectsVersion: 'version' in step ? step.version : null,
      }));
      return { id, writes: steps.length, steps: shown };
    },
    'POST /api/undo': async (request) => {
      const { body } = request;
      const { id, guard } = body;
      const author = { ...authorOf(request, guard), undoes: id };
      const [step, ...others] = await deps.undo.read(id);
      if (step === undefined) throw refuse('NOT_UNDOABLE');
      deps.writes.permit(step.path, author);
      if (others.some(({ path }) => !deps.may(author, 'edit', path)))
        throw refuse('NO_RIGHT', { about: 'edit' });
      if (others.length === 0) {
        const undo =
          step.op === 'setQuota'
            ? await deps.quotas.undo(step, author)
            : await deps.writer.undo(step, author);
        await deps.undo.forget(id);
        return { job: null, ...(undo === undefined ? {} : { undo }) };
      }
      const job = await deps.jobs.start({
        kind: 'undo',
        path: step.path,
        target: null,
        query: id,
        body,
        author,
      });
      return { job: job.id };
    },
  });
