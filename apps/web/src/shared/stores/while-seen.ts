/**
 * Calls `action` immediately and every `intervalMs` after that, but only while the page is visible. Returns a function
 * that stops the calls.
 */
export function everyWhileSeen(intervalMs: number, action: () => void): () => void {
  let timer: ReturnType<typeof setInterval> | undefined;
  const follow = () => {
    clearInterval(timer);
    if (document.visibilityState === 'hidden') return;
    action();
    timer = setInterval(action, intervalMs);
  };
  document.addEventListener('visibilitychange', follow);
  follow();
  return () => {
    clearInterval(timer);
    document.removeEventListener('visibilitychange', follow);
  };
}
