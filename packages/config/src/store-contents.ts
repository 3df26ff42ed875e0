import type { KeyObject, X509Certificate } from 'node:crypto';

/** Content of a certificate or key file, as PEM. */
export interface StoreContents {
  /**
   * The certificate chain of the private key, leaf first. If the file has no key, all its certificates. Null if the
   * file has no certificates.
   */
  readonly certificates: string | null;
  readonly privateKey: string | null;
  /** CA certificates to trust. Set only if the file also holds a private key. */
  readonly authorities?: string;
}

export interface StoreEntries {
  readonly keys: readonly KeyObject[];
  readonly certificates: readonly X509Certificate[];
  /** Certificates that the file marks as trusted; null if its format has no such mark. */
  readonly trusted: readonly X509Certificate[] | null;
}

/**
 * Selects a private key, preferring one whose certificate is valid, and puts its certificate chain in the order that
 * TLS needs.
 */
export function contentsOf({ keys, certificates, trusted }: StoreEntries): StoreContents {
  const all = [...certificates, ...(trusted ?? [])];
  const pairs = keys.flatMap((key) => {
    const own = all.find((certificate) => certificate.checkPrivateKey(key));
    return own === undefined ? [] : [{ key, chain: chainOf(own, all) }];
  });
  const best = pairs.find(({ chain }) => isValid(chain[0] as X509Certificate)) ?? pairs[0];
  if (best === undefined) return { certificates: pemOf(all), privateKey: keyPem(keys[0]) };
  const others = trusted ?? all.filter((each) => !pairs.some(({ chain }) => chain.includes(each)));
  const authorities = pemOf(others.length > 0 ? others : best.chain.slice(1));
  return {
    certificates: pemOf(best.chain),
    privateKey: keyPem(best.key),
    ...(authorities === null ? {} : { authorities }),
  };
}

/** Returns the certificate chain that starts at `own`. Each certificate is followed by its issuer from `all`. */
function chainOf(own: X509Certificate, all: readonly X509Certificate[]): X509Certificate[] {
  const chain = [own];
  for (;;) {
    const last = chain.at(-1) as X509Certificate;
    const issuer = last.checkIssued(last) ? undefined : all.find((each) => last.checkIssued(each));
    if (issuer === undefined || chain.includes(issuer)) return chain;
    chain.push(issuer);
  }
}

function isValid({ validFrom, validTo }: X509Certificate): boolean {
  return Date.parse(validFrom) <= Date.now() && Date.now() <= Date.parse(validTo);
}

const pemOf = (certificates: readonly X509Certificate[]): string | null =>
  certificates.length === 0 ? null : certificates.join('\n');

const keyPem = (key: KeyObject | undefined): string | null =>
  key === undefined ? null : (key.export({ type: 'pkcs8', format: 'pem' }) as string);
