import { parseConnectString } from '@vivarium/client';
import { kubeConnectString, ROUTE_FLAGS, type RouteOptions, tunnelOf } from '@vivarium/config';
import { optionsOfFlags, type TextFlagValues, textOptions } from './text-flags.ts';
import { UsageError } from './usage-error.ts';

/** The flags that choose how the servers are reached. */
export const ROUTE_OPTIONS = textOptions(ROUTE_FLAGS);

/**
 * @param hasServers whether other flags name the servers
 * @throws UsageError
 */
export function routeFlagsOf(flags: TextFlagValues<typeof ROUTE_FLAGS>, hasServers: boolean): RouteOptions {
  const route = optionsOfFlags(ROUTE_FLAGS, flags);
  const tunnel = tunnelOf(route, (key, mistake) => new UsageError(`--${ROUTE_FLAGS[key]}: ${mistake}`));
  if (tunnel?.kind === 'kube') {
    if (hasServers)
      throw new UsageError(
        '--kube discovers the servers, so do not list them; in a file, use kube: instead of connect:',
      );
    try {
      parseConnectString(kubeConnectString(tunnel));
    } catch (error) {
      throw new UsageError(`--kube: ${(error as Error).message}`);
    }
  }
  return route;
}
