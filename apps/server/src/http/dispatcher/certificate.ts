import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Server } from 'node:https';
import { ConfigError, pemText } from '@vivarium/config';
import { StartError } from '@vivarium/host';

export interface CertificateFiles {
  readonly cert: string;
  readonly key: string;
}

interface Pair {
  readonly cert: string;
  readonly key: string;
}

const CHECK_INTERVAL_MS = 10_000;

/** The server's certificate and private key. They are read again when the files change. */
export class Certificate {
  readonly #files: CertificateFiles;
  #pair: Pair;
  #looking: ReturnType<typeof setInterval> | undefined;

  /** @throws StartError for files that are unreadable or do not belong together */
  constructor(files: CertificateFiles) {
    this.#files = files;
    this.#pair = pairIn(files);
  }

  get pair(): Pair {
    return this.#pair;
  }

  /**
   * Polls the files and applies a renewed certificate to new connections. Calls `report` with null after a renewal, or
   * with the message of an error. An error that persists is reported only once.
   */
  renewFor(
    server: Pick<Server, 'setSecureContext'>,
    report: (fault: string | null) => void,
    everyMs = CHECK_INTERVAL_MS,
  ): void {
    let last: string | null = null;
    this.#looking = setInterval(() => {
      let fault: string | null = null;
      try {
        const pair = pairIn(this.#files);
        if (pair.cert === this.#pair.cert && pair.key === this.#pair.key) return;
        server.setSecureContext(pair);
        this.#pair = pair;
      } catch (error) {
        fault = (error as Error).message;
      }
      if (fault === null || fault !== last) report(fault);
      last = fault;
    }, everyMs);
    this.#looking.unref();
  }

  close(): void {
    clearInterval(this.#looking);
  }
}

/** @throws StartError */
function pairIn({ cert, key }: CertificateFiles): Pair {
  const pair = { cert: contentOf('cert', cert), key: contentOf('key', key) };
  const certificate = parsed('cert', cert, 'certificate', () => new X509Certificate(pair.cert));
  const secret = parsed('key', key, 'private key without a password', () => createPrivateKey(pair.key));
  if (!certificate.checkPrivateKey(secret))
    throw new StartError(`server.tls: the private key in ${key} does not match the certificate in ${cert}`);
  return pair;
}

function contentOf(name: string, path: string): string {
  try {
    return pemText(readFileSync(path), `server.tls.${name}: ${path}`);
  } catch (cause) {
    if (cause instanceof ConfigError) throw new StartError(cause.message, { cause });
    const { code } = cause as NodeJS.ErrnoException;
    throw new StartError(`server.tls.${name}: ${path} cannot be read: ${code}`, { cause });
  }
}

function parsed<T>(name: string, path: string, what: string, parse: () => T): T {
  try {
    return parse();
  } catch (cause) {
    throw new StartError(`server.tls.${name}: ${path} contains no ${what} in PEM format`, { cause });
  }
}
