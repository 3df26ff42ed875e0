import type { BackupsView, JobResult, NodeView } from '@vivarium/contract';
import { until } from '../../../../../e2e/harness/until.ts';
import type { Asker } from '../../asker.ts';

/** The znodes that the guards are about. Every connection has the chroot /pay. */
export const TREE = [
  '/pay',
  '/pay/keys',
  '/pay/config',
  '/pay/team',
  '/pay/team/old',
  '/pay/other',
  '/pay/security.json',
];

/** Every accepted form of an address with that chroot. */
export const ADDRESSES = [
  'zk://HOST:PORT/pay',
  'HOST:PORT/pay',
  'ZOOKEEPER://HOST:PORT/pay/?backup=HOST:PORT&timeout=5000',
  'HOST:PORT/pay,HOST:PORT/pay',
  'zookeeper.connect="HOST:PORT/pay"',
  ' HOST : PORT ; HOST:PORT/pay, ',
  'HOST：PORT，HOST：PORT／pay',
];

/** A running ensemble's API, as two users. */
export interface Users {
  /** `/api/c/NAME`. */
  readonly api: string;
  readonly admin: Asker;
  readonly editor: Asker;
}

export interface Guard {
  /** Its path in vivarium.yaml. */
  readonly key: string;
  readonly flag?: string;
  readonly value: string;
  readonly mistakes: readonly string[];
  /** Matches a message about this guard, and about no other. */
  readonly named: RegExp;
  /** Tries the forbidden action, and resolves to whether this guard stopped it. */
  readonly holds: (users: Users) => Promise<boolean>;
}

const EXPLAINED = { reviewed: true, reason: 'to try a guard', ticket: 'T-1' };
const AGE_KEY = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p';
let created = 0;

/** Creates a child of `parent`. Returns `ok` or the code of the refusal. */
export async function write(
  who: Asker,
  api: string,
  parent: string,
  guard: object = EXPLAINED,
): Promise<string> {
  created += 1;
  const sent = await who.post(`${api}/tree/create`, {
    path: `${parent}/${created}`,
    data: '',
    kind: 'persistent',
    guard,
  });
  return sent.status === 200 ? 'ok' : sent.json<{ code: string }>().code;
}

const isLocked = async ({ admin, api }: Users) => (await write(admin, api, '/team')) === 'LOCKED';

const isMasked =
  (path: string) =>
  async ({ editor, api }: Users) =>
    (await editor.get(`${api}/tree/node?path=${path}`)).json<NodeView>().data === '';

function spelled(value: string, ...more: string[]): Pick<Guard, 'value' | 'mistakes'> {
  const swapped = value.replace(/(.)(.)$/, '$2$1');
  return { value, mistakes: ['', `"${value}"`, `${value} # note`, swapped, ...more] };
}

function spelledPath(path: string): Pick<Guard, 'value' | 'mistakes'> {
  return spelled(path, `/订单，${path}`, `${path}/**`, path.toUpperCase());
}

/** A declaration has one of these two, because `writes.mode` replaces the lock of the tag. */
export const LOCKS: readonly Guard[] = [
  {
    key: 'ensembles.0.tag',
    ...spelled('PROD', 'prod', 'Production', '生产'),
    named: /\btag|_TAG/,
    holds: isLocked,
  },
  {
    key: 'ensembles.0.writes.mode',
    flag: '--safe-mode',
    ...spelled('locked', 'Locked'),
    named: /(?<!set writes.)mode/i,
    holds: isLocked,
  },
];

export const GUARDS: readonly Guard[] = [
  {
    key: 'ensembles.0.mask',
    ...spelledPath('/pay/keys'),
    named: /mask(?!_?secrets)/i,
    holds: isMasked('/keys'),
  },
  {
    key: 'ensembles.0.maskSecrets',
    ...spelled('true'),
    named: /mask_?secrets/i,
    holds: isMasked('/security.json'),
  },
  {
    key: 'ensembles.0.writes.protect',
    flag: '--protect',
    ...spelledPath('/pay/config'),
    named: /protect/i,
    holds: async ({ admin, api }) => (await write(admin, api, '/config')) === 'PROTECTED',
  },
  {
    key: 'access.0.below',
    ...spelledPath('/pay/team'),
    named: /[._"]below/i,
    holds: async ({ editor, api }) => (await write(editor, api, '/other')) === 'NO_RIGHT',
  },
  {
    key: 'ensembles.0.writes.reason',
    ...spelled('required'),
    named: /reason/i,
    holds: async ({ admin, api }) =>
      (await write(admin, api, '/team', { reviewed: true })) === 'REASON_NEEDED',
  },
  {
    key: 'ensembles.0.writes.approval',
    ...spelled('subtree'),
    named: /approval/i,
    async holds({ admin, api }) {
      created += 1;
      const body = { kind: 'copy', path: '/team/old', target: `/team/${created}`, guard: EXPLAINED };
      const { id } = await admin.start(`${api}/bulk/copy`, body);
      const { state } = await until('the job waits or ends', async () => {
        const { job } = (await admin.get(`${api}/jobs/one?id=${id}`)).json<JobResult>();
        return (job.state === 'waiting' || job.endedAtMs !== null) && job;
      });
      return state === 'waiting';
    },
  },
  {
    key: 'ensembles.0.backups.encryptTo',
    flag: '--backup-encrypt-to',
    ...spelled(AGE_KEY),
    named: /encrypt|age1/i,
    async holds({ admin, api }) {
      await admin.post(`${api}/backups/start`, { source: 'walk' });
      const { backups } = await until('the backup ends', async () => {
        const view = (await admin.get(`${api}/backups`)).json<BackupsView>();
        return view.running === null && (view.backups.length > 0 || view.lastFailure !== null) && view;
      });
      return backups.every(({ isEncrypted }) => isEncrypted);
    },
  },
];
