import type { ReachResult } from '@vivarium/contract';

/** Returns a YAML snippet that adds the tested servers to the `ensembles:` list in vivarium.yaml. */
export function ensembleYaml({ hosts }: ReachResult): string {
  const isSecure = hosts.some(({ steps }) => steps.some(({ step }) => step === 'tls'));
  const lines = [
    '  - name: new-ensemble  # stands in addresses and folders, so it never changes',
    `    connect: ${hosts.map(({ host }) => host).join(',')}`,
    ...(isSecure ? ['    tls: { ca: /path/to/ca.crt }'] : []),
  ];
  return `${lines.join('\n')}\n`;
}
