import type { ZooKeeper } from '@vivarium/client';
import type { AclView, ChangedValues, OwnHistory, SetResult, UndoResult } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { Asker } from '../../asker.ts';

const guard = { reviewed: true };

/** Edits znodes through a dashboard. Each write returns its undo id. */
export class Editing {
  readonly asker: Asker;
  /** A client that bypasses the dashboard. */
  readonly other: ZooKeeper;

  constructor(asker: Asker, other: ZooKeeper) {
    this.asker = asker;
    this.other = other;
  }

  /** Returns a znode's value; undefined if it does not exist. */
  async read(path: string): Promise<string | undefined> {
    if ((await this.other.exists(path)) === null) return undefined;
    return Buffer.from((await this.other.getData(path)).data ?? []).toString();
  }

  /** Creates or sets a znode, or deletes it if `text` is undefined. */
  async write(path: string, text: string | undefined): Promise<string> {
    const stat = await this.other.exists(path);
    const data = btoa(text ?? '');
    if (stat === null) return this.#send('create', { path, data, kind: 'persistent' });
    const seen = { path, version: stat.version, czxid: hex64(stat.czxid) };
    return text === undefined ? this.#send('delete', seen) : this.#send('set', { ...seen, data });
  }

  async setAcl(path: string, acl: readonly AclView[]): Promise<string> {
    const { aversion, czxid } = (await this.other.getACL(path)).stat;
    return this.#send('acl', { path, acl, aversion, czxid: hex64(czxid) });
  }

  /** Writes children of `target` with one job. */
  async import(target: string, values: Readonly<Record<string, string>>): Promise<string> {
    const text = Object.entries(values)
      .map(([name, value]) => `${name}=${value}\n`)
      .join('');
    const { upload } = (await this.asker.upload(text)).json<{ upload: string }>();
    const plan = await this.asker.run('/api/transfer/import-plan', { upload, target });
    return (await this.asker.run('/api/transfer/import', { plan: plan.id, overwrite: true, guard })).id;
  }

  /** Returns the id of the undo's own record; undefined if it wrote nothing. */
  async undo(id: string | undefined): Promise<string | undefined> {
    const sent = await this.asker.post('/api/undo', { id, guard });
    // A failure of the connection must not pass for a refusal.
    if (sent.status >= 500) throw new Error(`the undo of ${id}: ${sent.text}`);
    const { job, undo } = sent.json<Partial<UndoResult>>();
    return job ? (await this.asker.until(job)).undo?.id : undo?.id;
  }

  async history(path: string): Promise<OwnHistory> {
    return (await this.asker.get(`/api/undo/history?path=${path}`)).json();
  }

  async values(id: string, path: string): Promise<ChangedValues> {
    return (await this.asker.get(`/api/undo/values?id=${id}&path=${path}`)).json();
  }

  async #send(route: string, body: object): Promise<string> {
    const sent = await this.asker.post(`/api/tree/${route}`, { ...body, guard });
    const id = sent.json<SetResult>().undo?.id;
    if (id === undefined) throw new Error(`${route}: ${sent.text}`);
    return id;
  }
}
