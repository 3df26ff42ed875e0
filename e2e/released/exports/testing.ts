// Lists every export of @vivarium/testing up to 7c90ea3. Removing one from the package fails the type check.
export type { ClusterMember, TestingClusterOptions } from '@vivarium/testing';
export { TestingCluster } from '@vivarium/testing';
