/** Version of this project. */
export const VIVARIUM_VERSION = '0.9.0';

/** The release of Apache ZooKeeper whose client behaviour this server implements. */
const ZOOKEEPER_VERSION = '3.9.5';
const BUILT_ON = '2026-11-22 00:00 UTC';

/**
 * Version text in the format that clients parse: kazoo reads the numbers before the first hyphen, go-zk
 * expects `x.y.z-text, built on date`, and zkServer.sh prints it as it is.
 */
export const FULL_VERSION = `${ZOOKEEPER_VERSION}-vivarium-${VIVARIUM_VERSION}, built on ${BUILT_ON}`;
