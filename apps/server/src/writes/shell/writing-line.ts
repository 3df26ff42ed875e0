import type { AclView, Fault, ProposedChange, ShellConsent, ShellLine } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import type { Plan, TreeWriter } from '@vivarium/shell';
import type { EnsembleRules } from '../../auth/access/rules.ts';
import type { Author } from '../../base/author.ts';
import { apiError, FaultError, noRight } from '../../base/faults.ts';
import { sha256 } from '../../storage/audit/audit-log.ts';
import { type RequestedAclDeps, requestedAcl } from '../acl/requested-acl.ts';
import type { GuardedWrites, WriteRight } from '../guard/guarded-writes.ts';
import type { HarmCheck } from '../guard/harm-check.ts';
import type { JobRunner } from '../jobs/job-runner.ts';
import { CONFIG_PATH, pathOf, writesSubtree } from './command-paths.ts';
import { ConfirmationRequiredError, confirmFinal, type LineContext } from './line-context.ts';
import type { ShellReply, ShellSession } from './shell-session.ts';
import { subtreeWrites } from './subtree-writes.ts';
import { znodeWrites } from './znode-writes.ts';

export interface WritingDeps extends RequestedAclDeps {
  readonly writes: GuardedWrites;
  readonly jobs: JobRunner;
  readonly findHarm: HarmCheck;
  /** Returns the restrictions that the configuration file currently puts on this ensemble, such as masked values. */
  readonly rules: () => EnsembleRules;
}

interface WritingLine {
  readonly line: string;
  readonly plan: Plan;
  readonly author: Author;
  readonly consent: ShellConsent | undefined;
  readonly typedName: string | undefined;
}

/** Runs a shell line that writes, or returns the question that the user must answer first. */
export async function runWriting(
  deps: WritingDeps,
  shell: ShellSession,
  requested: WritingLine,
): Promise<ShellReply> {
  const { line, plan, author, consent, typedName } = requested;
  permit(deps, requested);
  const { writes, jobs } = deps;
  const change = changeOf(requested);
  if (change) writes.confirm(pathOf(plan), await deps.findHarm({ [change]: [pathOf(plan)] }, author), author);
  const made: LineContext['made'] = {};
  const warnings: Fault[] = [];
  const writerOf = (signal: AbortSignal): TreeWriter => {
    const context = {
      writes,
      jobs,
      session: shell.session,
      author,
      consent,
      typedName,
      signal,
      made,
      warnings,
      requestedAcl: (path: string, acl: readonly AclView[]) =>
        requestedAcl(deps, author, path, acl, shell.session.identity),
    };
    return { ...znodeWrites(context), ...subtreeWrites(context) };
  };
  try {
    if (plan.right === 'operate') return await changeEnsemble(writes, shell, requested);
    const answer = await shell.run(line, plan, writerOf);
    return { ...answer, ...made, lines: [...answer.lines, ...warnings.map(warningLine)] };
  } catch (error) {
    if (error instanceof ConfirmationRequiredError) return { ...shell.notRun(), question: error.question };
    throw error;
  } finally {
    const id = made.job ?? made.undo?.id;
    if (id !== undefined) shell.made.add(id);
  }
}

/** Returns how a line changes an existing znode; undefined if it does not, or only starts the review of a delete. */
function changeOf({ plan, consent }: WritingLine): ProposedChange | undefined {
  const { command, options } = plan;
  if (command === 'deleteall')
    return consent === undefined || consent.plan !== undefined ? 'delete' : undefined;
  if (command === 'setAcl') return options.has('R') ? 'aclBelow' : 'acl';
  if (command === 'set') return 'save';
  return command === 'delete' ? 'delete' : undefined;
}

function warningLine({ meaning, next }: Fault): ShellLine {
  return { stream: 'err', parts: [`Warning: ${meaning} ${next}`] };
}

/** Refuses a line before it reads anything. Its writes are checked again when they are sent. */
function permit({ writes, may, rules }: WritingDeps, { plan, author, consent }: WritingLine): void {
  const path = pathOf(plan);
  const right = rightOf(plan);
  if (consent !== undefined) {
    // The other confirmations wait until it is known whether there is a question, so that the user is asked once.
    if (!may(author, right, path)) throw noRight(right);
    writes.safeMode.accept(author);
    return;
  }
  if (writesSubtree(plan)) {
    // A script sees no plan, so it would not learn that the job leaves a protected path, or waits for approval.
    const below = writes.safeMode.view.prefixes.find((prefix) => isWithin(prefix, path));
    if (below !== undefined) writes.permit(below, author, right);
    if (rules().needsApproval) throw apiError('SUBTREE_BY_JOB');
  }
  writes.permit(path, author, right);
}

/** Runs `reconfig` or `handover`, which have an audit record but no undo. */
async function changeEnsemble(
  writes: GuardedWrites,
  shell: ShellSession,
  requested: WritingLine,
): Promise<ShellReply> {
  const { line, plan, author } = requested;
  confirmFinal(requested, { path: CONFIG_PATH, final: 'ensemble' });
  const version = plan.options.get('v');
  const written = plan.command === 'reconfig' ? [...plan.options.values()].join(' ') : undefined;
  const intent = {
    op: 'setData',
    path: CONFIG_PATH,
    expectsVersion: version === undefined || !/^-?\d{1,10}$/.test(version) ? null : Number(version),
    oldSha256: null,
    newSha256: written === undefined ? null : sha256(written),
  } as const;
  let answer: ShellReply | null = null;
  const write = async (): Promise<ShellReply> => {
    answer = await shell.run(line, plan);
    // Throw if the command failed, so that the audit log records the failure as the outcome.
    const failure = failureOf(answer);
    if (failure !== null) throw failure;
    return answer;
  };
  try {
    return (await writes.run({ intent, right: 'operate', write }, author)).value;
  } catch (error) {
    if (answer !== null) return answer;
    throw error;
  }
}

/** Returns why a command did not do its work; null if it did. The exit code does not say so, because `redo` succeeds. */
function failureOf({ code, cut, outcome }: ShellReply): Error | null {
  if (code !== null) return new FaultError({ code, meaning: '', next: '' });
  if (cut === 'time') return apiError('UNKNOWN_OUTCOME');
  const result = (outcome?.result ?? null) as { readonly connected?: boolean } | null;
  return result === null || result.connected === false ? new Error('the command wrote nothing') : null;
}

function rightOf({ command, right }: Plan): WriteRight {
  if (command === 'setquota' || command === 'delquota') return 'maintain';
  return right === 'operate' ? 'operate' : 'edit';
}
