import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from './children.ts';

/** Directory that caches downloaded jars between runs. */
const cache = fileURLToPath(new URL('../../.cache/jars', import.meta.url));
/** Includes the wait for the downloads of other suites. */
const MAVEN_MS = 900_000;
/**
 * Loggers that are excluded from the fetched dependencies, because two loggers on one class path conflict. Each test
 * names the logger that it needs.
 */
const LOGGERS = ['ch.qos.logback:logback-classic', 'org.slf4j:slf4j-log4j12', 'org.slf4j:slf4j-reload4j'];

/** Downloads in progress, by name. Parallel suites share one download, because two would use the same work folder. */
const downloads = new Map<string, Promise<string>>();

export function jarsOf(name: string): string {
  return join(cache, name);
}

/** Fetches artifacts, written as `group:artifact:version`, with their dependencies, and resolves with their folder. */
export async function fetchJars(name: string, artifacts: readonly string[]): Promise<string> {
  if (existsSync(jarsOf(name))) return jarsOf(name);
  const running = downloads.get(name) ?? download(name, artifacts).finally(() => downloads.delete(name));
  downloads.set(name, running);
  return running;
}

async function download(name: string, artifacts: readonly string[]): Promise<string> {
  const work = join(cache, `.${name}-${process.pid}`);
  mkdirSync(work, { recursive: true });
  try {
    writeFileSync(join(work, 'pom.xml'), project(artifacts));
    const jars = join(work, 'jars');
    const args = ['-q', '-B', 'dependency:copy-dependencies', '-DincludeScope=runtime'];
    // Maven 3.8 does not lock its local repository, so two downloads of one artifact can damage it.
    const fetched = await run('flock', ['--close', cache, 'mvn', ...args, `-DoutputDirectory=${jars}`], {
      cwd: work,
      timeoutMs: MAVEN_MS,
    });
    if (fetched.code !== 0 || !existsSync(jars) || readdirSync(jars).length === 0)
      throw new Error(`Maven did not fetch ${name}\n${fetched.stdout}${fetched.stderr}`);
    // Another process may have fetched the same jars meanwhile.
    if (!existsSync(jarsOf(name))) renameSync(jars, jarsOf(name));
    return jarsOf(name);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

function project(artifacts: readonly string[]): string {
  const exclusions = LOGGERS.map((name) => {
    const [group, artifact] = name.split(':');
    return `<exclusion><groupId>${group}</groupId><artifactId>${artifact}</artifactId></exclusion>`;
  });
  const wanted = artifacts.map((name) => {
    const [group, artifact, number] = name.split(':');
    return `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${number}</version>
      <exclusions>${exclusions.join('')}</exclusions></dependency>`;
  });
  return `<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion>
  <groupId>vivarium.e2e</groupId><artifactId>jars</artifactId><version>1</version>
  <dependencies>${wanted.join('\n')}</dependencies></project>
`;
}
