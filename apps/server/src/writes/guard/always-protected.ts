/** Path of ZooKeeper's own nodes: quotas and configuration. */
export const ALWAYS_PROTECTED = '/zookeeper';
