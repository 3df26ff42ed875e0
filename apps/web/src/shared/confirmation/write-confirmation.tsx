import { confirmationPrompt } from '../http/fault.ts';
import { useStore } from '../store.ts';
import { LazyBoundary } from '../ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../ui/loading/lazy-component.tsx';

const ConfirmationDialog = lazyComponent(async () => {
  try {
    return (await import('./confirmation-dialog.tsx')).ConfirmationDialog;
  } catch (error) {
    // Without its dialog, the write would wait forever.
    confirmationPrompt.get()?.answer(false);
    throw error;
  }
});

/** Shows the dialog of a write that is waiting for confirmation, whichever page sent it. */
export function WriteConfirmation() {
  const prompt = useStore(confirmationPrompt, (state) => state);
  if (prompt === null) return null;
  return (
    <LazyBoundary fallback={null}>
      <ConfirmationDialog {...prompt} />
    </LazyBoundary>
  );
}
