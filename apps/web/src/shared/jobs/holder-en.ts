import type { Catalogue } from '../i18n/message.ts';

export const en = {
  'holder.lock': ({ name }) => `${name} holds this lock.`,
  'holder.election': ({ name }) => `${name} is the leader of this election.`,
  'holder.session': ({ name, session }) => `${name} (session ${session})`,
  'holder.next': ({ next }) => `${next} will take over.`,
  'holder.nobody': 'Nobody is waiting, so the next client to ask will take over.',
  'holder.shared': 'The other readers will keep the lock.',
  'holder.risk':
    'The current client may not notice, so two clients may act at once. Stop it first if it is still running.',
  'delete.ephemeral':
    'This znode is ephemeral. Its client may rely on it for a lock or registration and might not recreate it.',
} satisfies Catalogue;
