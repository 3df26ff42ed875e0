import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fetchJars, jarsOf } from './maven-jars.ts';

/** The release of Apache ZooKeeper that suites and drills use unless they need an older one. */
export const NEWEST_APACHE = '3.10.0';
export const NEWEST_KIND = `apache-${NEWEST_APACHE}` as const;

/** A late patch release of each minor version of Apache ZooKeeper on Maven Central. */
export const APACHE_VERSIONS = [
  '3.4.14',
  '3.5.10',
  '3.6.4',
  '3.7.2',
  '3.8.6',
  '3.9.7',
  NEWEST_APACHE,
] as const;

/** Libraries that Apache's distribution contains but its Maven artifact does not list. */
const BESIDE = [
  'io.dropwizard.metrics:metrics-core:4.1.12.1',
  'org.xerial.snappy:snappy-java:1.1.10.5',
  'commons-cli:commons-cli:1.5.0',
];

/** TLS needs Netty, which the artifact lists as optional from 3.10 on. */
const NETTY = [
  'io.netty:netty-handler:4.1.138.Final',
  'io.netty:netty-transport-native-epoll:4.1.138.Final',
  'io.netty:netty-tcnative-boringssl-static:2.0.84.Final',
];

/** Libraries of Apache's AdminServer. Without them, the server only logs that the AdminServer is unavailable. */
const ADMIN_SERVER = {
  'zookeeper-admin-server': [
    'org.eclipse.jetty:jetty-server:9.4.57.v20241219',
    'org.eclipse.jetty:jetty-servlet:9.4.57.v20241219',
    'com.fasterxml.jackson.core:jackson-databind:2.15.2',
  ],
  'zookeeper-admin-server-3.10': [
    'org.eclipse.jetty:jetty-server:12.1.12',
    'org.eclipse.jetty.ee10:jetty-ee10-servlet:12.1.12',
    'com.fasterxml.jackson.core:jackson-databind:2.22.3',
  ],
};

const minorOf = (version: string): number => Number(version.split('.')[1]);

const adminServerOf = (version: string): keyof typeof ADMIN_SERVER =>
  minorOf(version) >= 10 ? 'zookeeper-admin-server-3.10' : 'zookeeper-admin-server';

/** Returns the class path of this version of Apache's server; `installApacheVersion` must have fetched it. */
export function apacheVersionClassPath(version: string): string {
  return [`zookeeper-${version}`, adminServerOf(version)].map((name) => join(jarsOf(name), '*')).join(':');
}

export function hasApacheVersion(version: string): boolean {
  return existsSync(jarsOf(`zookeeper-${version}`));
}

/** Fetches the libraries that Apache 3.5 and later need for `admin.enableServer=true`. */
export function installAdminServer(): Promise<string[]> {
  return Promise.all(Object.entries(ADMIN_SERVER).map(([name, artifacts]) => fetchJars(name, artifacts)));
}

/** Fetches a release of Apache's server from Maven Central, with a logger that writes to stderr. */
export function installApacheVersion(version: string): Promise<string> {
  // Releases from 3.8 on need slf4j 2, earlier ones slf4j 1.
  const logger = `org.slf4j:slf4j-simple:${minorOf(version) >= 8 ? '2.0.13' : '1.7.36'}`;
  const libraries = [logger, ...BESIDE, ...(minorOf(version) >= 10 ? NETTY : [])];
  return fetchJars(`zookeeper-${version}`, [`org.apache.zookeeper:zookeeper:${version}`, ...libraries]);
}
