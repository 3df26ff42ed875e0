import { nameOf, parentOf, shellWord } from '@vivarium/jute';
import type { Unit } from '../../model/model.ts';

/** Returns a command of ClusterSetup.java. The cluster is the root's name, and anything above it is the chroot. */
function admin(root: string, option: string, ...words: string[]): string {
  const chroot = root === '/' || parentOf(root) === '/' ? '' : parentOf(root);
  const all = ['--zkSvr', `ZOOKEEPER:2181${chroot}`, option, nameOf(root), ...words];
  return `helix-admin.sh ${all.map(shellWord).join(' ')}`;
}

export const dropResource = (root: string, resource: string): string =>
  admin(root, '--dropResource', resource);
export const dropInstance = (root: string, instance: string): string => admin(root, '--dropNode', instance);
export const showResource = (root: string, resource: string): string =>
  admin(root, '--listResourceInfo', resource);

/** Returns the first resource with a replica in the state ERROR, which stays until it is reset. */
export const inError = (units: readonly Unit[]): string | undefined =>
  units.find(({ copies }) => copies.some(({ state }) => state === 'down'))?.name;
