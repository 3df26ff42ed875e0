import type { AdviceStep } from '@vivarium/contract';
import { shellWord } from '@vivarium/base';
import type { FileTexts } from '../examine/en.ts';
import type { Copy } from '../examine/examine.ts';
import { say } from '../examine/say.ts';
import { isEnsembleMember, isHeavy, isSessionEnd } from '../examine/standing.ts';

export const STATUS = 'zkServer.sh status';
export const START = 'zkServer.sh start';
export const STOP = 'zkServer.sh stop';
const ASIDE = 'mv version-2 version-2.damaged';

type StepText = (t: FileTexts['steps']) => string;

export function step(text: StepText, command: string | null = null): AdviceStep {
  return { text: say((t) => text(t.steps)), command };
}

/** The opened files need not show that a member has a `dataLogDir`, and logs that stay there would stop it. */
export function asideSteps(text: StepText): AdviceStep[] {
  return [step(text, ASIDE), step((t) => t.asideLogs, ASIDE)];
}

/**
 * Returns the steps from a new data folder to a serving ensemble. Every member gets the same files, so the order in
 * which they start does not matter.
 */
export function installSteps(copy: Copy, folder: string, isEnsemble = isEnsembleMember(copy)): AdviceStep[] {
  const names = [copy.name];
  const install = `cp -R ${shellWord(`${folder}/version-2`)} . && chown -R --reference=version-2.damaged version-2`;
  const hasHoarded = isHeavy(copy) || copy.start.problems.some(isSessionEnd);
  return [
    step((t) => (isEnsemble ? t.stopAll : t.stop(names)), STOP),
    ...asideSteps((t) => (isEnsemble ? t.asideAll : t.aside(names))),
    step((t) => (isEnsemble ? t.installAll : t.install), install),
    step((t) => (isEnsemble ? t.startAll : t.start(names)), START),
    step((t) => (isEnsemble ? t.check : t.checkOne), STATUS),
    ...(hasHoarded ? [step((t) => t.client)] : []),
  ];
}
