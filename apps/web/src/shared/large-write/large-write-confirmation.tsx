import { largeWritePrompt } from '../http/large-write-prompt.ts';
import { useStore } from '../store.ts';
import { LazyBoundary } from '../ui/lazy-boundary.tsx';
import { lazyComponent } from '../ui/lazy-component.tsx';

const LargeWriteDialog = lazyComponent(async () => {
  try {
    return (await import('./large-write-dialog.tsx')).LargeWriteDialog;
  } catch (error) {
    // Without its dialog, the write would wait forever.
    largeWritePrompt.get()?.answer(false);
    throw error;
  }
});

/** Shows the dialog of a large write that is waiting for confirmation, whichever page sent it. */
export function LargeWriteConfirmation() {
  const prompt = useStore(largeWritePrompt, (state) => state);
  if (prompt === null) return null;
  return (
    <LazyBoundary fallback={null}>
      <LargeWriteDialog {...prompt} />
    </LazyBoundary>
  );
}
