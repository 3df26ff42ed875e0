import type { WatchOverrides } from '@vivarium/config';
import { keysOf, ScheduleFile } from '../backups/saved-schedule.ts';
import { recordsNameOf, type StoredConnection, storageOf } from './stored-connection.ts';

const HEADING = ` Start with: vivarium up --connect-config vivarium.yaml
 Passwords and certificates are left out. Provide the variables and files that are named below, if any.`;

/** Returns a vivarium.yaml for a saved connection. It keeps the name, and with it the ensemble's records. */
export async function connectionYaml(stored: StoredConnection, dataDir: string): Promise<string> {
  const { title, tag, connect, login, sasl, tls, options = {} } = stored;
  const { proxy, ssh, kube, kubeContext, kerberos, ...watch } = options;
  const auth = [
    ...(login === null ? [] : [{ scheme: 'digest', secret: { env: 'ZK_DIGEST_USER_AND_PASSWORD' } }]),
    ...(sasl ? [{ scheme: 'sasl', username: sasl.username, secret: { env: 'ZK_SASL_PASSWORD' } }] : []),
  ];
  const files = tls && {
    ca: tls.ca === '' ? undefined : 'ca.pem',
    cert: tls.own === '' ? undefined : 'client.pem',
    serverName: tls.serverName,
  };
  const { recordsDir } = storageOf(stored, dataDir);
  const schedule = await new ScheduleFile(recordsDir).read();
  const ensemble = {
    name: recordsNameOf(stored),
    title,
    tag: tag ?? undefined,
    connect: kube === undefined ? connect : undefined,
    kube,
    kubeContext,
    ssh,
    auth: unlessEmpty(auth),
    kerberos: kerberos && (unlessEmpty(kerberos) ?? true),
    tls: files === null ? undefined : (unlessEmpty(files) ?? true),
    proxy: proxy?.includes('@') ? { url: proxy, password: { env: 'VIVARIUM_PROXY_PASSWORD' } } : proxy,
    watch: unlessEmpty(watch satisfies Pick<WatchOverrides, keyof typeof watch>),
    backups: (schedule && keysOf(schedule)) ?? undefined,
  };
  // Imported on demand, because nothing at startup needs it.
  const { Document } = await import('yaml');
  const document = new Document({ version: 1, ensembles: [ensemble] });
  document.commentBefore = HEADING;
  return document.toString({ lineWidth: 0 });
}

function unlessEmpty<Values extends object>(values: Values): Values | undefined {
  return Object.values(values).some((value) => value !== undefined) ? values : undefined;
}
