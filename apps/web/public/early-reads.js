// Requests the znode and the rows of Tree's address while the browser still loads the page's code. The server cannot
// put them into the HTML, because only a script can send the key. See src/shared/http/early-reads.ts.
try {
  const search = new URLSearchParams(location.search.replaceAll('+', '%2B'));
  const api = location.pathname.replace(/\/c\/([^/]+)\/tree$/, '/api/c/$1/tree');
  const headers = { 'x-vivarium-key': localStorage.getItem('vivarium.key') ?? '' };
  const reads = new Map();
  const read = (route, path) => {
    const address = `${api}/${route}?path=${encodeURIComponent(path)}`;
    const request = new AbortController();
    const response = fetch(address, {
      headers,
      cache: 'no-store',
      redirect: 'error',
      signal: request.signal,
    });
    response.catch(() => {});
    reads.set(address, { request, response, sentAtMs: Date.now() });
  };
  window.earlyReads = reads;
  if (!search.has('at') && !search.has('resume')) {
    const path = search.get('path') ?? '/';
    read('node', path);
    if (!search.has('sort'))
      for (const { index } of path.matchAll(/\//g)) read('children', path.slice(0, index) || '/');
  }
} catch {
  // Storage may be forbidden. The page sends the requests that are missing.
}
