import { fileURLToPath } from 'node:url';
import { parseAllDocuments } from 'yaml';
import { condaProgram } from '../../../harness/conda.ts';
import { run } from '../../../harness/index.ts';
import { HEADLESS } from '../../../harness/stateful-set.ts';
import type { ContainerSpec } from './pod.ts';

const CHART = fileURLToPath(new URL('../../../../apps/server/chart', import.meta.url));

/** Renders the chart with its three required values, and with `values`. */
export async function render(values: object = {}): Promise<string> {
  const input = JSON.stringify({
    image: 'vivarium',
    ensembles: [{ name: 'orders', title: '订单: "east"', connect: HEADLESS, watch: { adminPort: 0 } }],
    admin: { passwordSecret: 'admin' },
    ...values,
  });
  const helm = await condaProgram('helm', 'kubernetes-helm');
  const { code, stdout, stderr } = await run(helm, ['template', 'vivarium', CHART, '-f', '-'], { input });
  if (code !== 0) throw new Error(stderr);
  return stdout;
}

export function resourcesOf(rendered: string, kind: string) {
  return parseAllDocuments(rendered)
    .map((document) => document.toJS())
    .filter((each) => each.kind === kind);
}

export function containerOf(rendered: string): ContainerSpec {
  return resourcesOf(rendered, 'Deployment')[0].spec.template.spec.containers[0];
}
