import { setImmediate as pause } from 'node:timers/promises';
import type { SearchBody } from '@vivarium/contract';
import { nameMatcher } from '@vivarium/jute';
import { isEncoded } from '@vivarium/values';
import type { Replica, TextHit } from '../tree/replica.ts';
import { decodedHit, LAID_OUT, searchMatcher, valueMatcher } from '../tree/search-matcher.ts';
import type { Job } from '../writes/jobs/job.ts';
import type { ReadJobContext } from '../writes/jobs/job-context.ts';
import { readSubtree, sizeOf, upToDate } from '../writes/jobs/read-subtree.ts';

const HITS_MAX = 100_000;
const LINE_FEED = 0x0a;

/** Searches names and data of a subtree, and reports each match immediately. */
export async function searchTree(job: Job<'search'>, context: ReadJobContext): Promise<void> {
  const body = job.spec.body;
  const { isNamed, excerptOf } = searchMatcher(body);
  const { hides, mayHideAny } = context.visibilityOf(job.author);
  const wants = { data: body.in.includes('data') && hides, acl: false, stat: isNamed, mayUseReplica: true };
  job.names('looked', 'names', 'data', 'hidden');
  const replica = isForReplica(body) ? await upToDate(job, context, body.under) : null;
  if (replica !== null) return searchReplica(job, replica, body, hides, mayHideAny());
  for await (const chunk of readSubtree(job, context, body.under, wants)) {
    for (const node of chunk) {
      const { path, value, stat, fault } = node;
      job.add('looked');
      if (fault !== null || (value.is === 'masked' && stat.dataLength > 0)) job.add('hidden');
      if (isNamed(path)) {
        job.add('names');
        job.item('name', path, { bytes: sizeOf(node) });
      }
      if (value.is !== 'known' || value.data === null) continue;
      if (isEncoded(value.data)) {
        // Unpacking can take long, so let other work and a cancellation in between two values.
        await pause();
        job.signal.throwIfAborted();
      }
      const excerpt = excerptOf(value.data);
      if (excerpt === null) continue;
      job.add('data');
      job.item('data', path, { detail: excerpt, bytes: stat.dataLength });
    }
    job.advance(chunk.length);
  }
  job.expect(job.counted('looked'));
  if (job.counted('hidden') > 0) job.endsPartly();
}

/**
 * Whether this search can run on the local copy of the tree. Such a search compares bytes, so it can ignore case only
 * if the query is ASCII.
 */
function isForReplica({ as, matchCase, query, byWords }: SearchBody): boolean {
  if (byWords || query.includes(LAID_OUT)) return false;
  return as === 'text' && (matchCase || [...query].every((char) => char <= '\u007f'));
}

async function searchReplica(
  job: Job<'search'>,
  replica: Replica,
  body: SearchBody,
  isHidden: (path: string) => boolean,
  countsMasked: boolean,
): Promise<void> {
  const match = valueMatcher(body);
  const isInBoth = body.in.includes('name') && body.in.includes('data');
  const where = isInBoth ? 'both' : body.in.includes('name') ? 'names' : 'data';
  const wanted = {
    text: body.query,
    names: nameMatcher(body.query, body),
    where,
    under: body.under,
    isCaseSensitive: body.matchCase,
    limit: HITS_MAX,
    isMasked: isHidden,
    countsMasked,
    decoder: {
      // Only a value with several lines can nest a key.
      accepts: (data: Uint8Array) =>
        isEncoded(data) || (body.orNestedKey === true && data.includes(LINE_FEED)),
      find: (data: Uint8Array): Uint8Array | null => {
        const hit = decodedHit(match, data);
        return hit === null ? null : Buffer.from(hit);
      },
    },
  } as const;
  const onHit = ({ where: place, path, excerpt, bytes }: TextHit): void => {
    job.add(place === 'name' ? 'names' : 'data');
    const detail = place === 'name' ? {} : { detail: excerptText(excerpt) };
    job.item(place, path, { ...detail, bytes });
  };
  const { nodeCount } = replica;
  job.expect(nodeCount);
  let reported = 0;
  const end = await replica.search(wanted, onHit, job.signal, (done) => {
    const by = Math.round(done * nodeCount) - reported;
    reported += by;
    job.advance(by);
  });
  job.signal.throwIfAborted();
  job.add('looked', end.searched);
  job.add('hidden', end.unreadable);
  if (end.unreadable > 0) job.endsPartly();
  job.expect(end.searched);
  job.advance(end.searched - reported);
}

/** Decodes an excerpt that was cut at any byte, without the halves of characters at its ends. */
function excerptText(excerpt: Uint8Array): string {
  return Buffer.from(excerpt)
    .toString('utf8')
    .replace(/^\ufffd{1,3}|\ufffd$/g, '');
}
