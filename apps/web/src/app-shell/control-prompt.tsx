import { askedControls } from '../shared/control/ask-control.ts';
import { ControlDialog } from '../shared/control/control-dialog.tsx';
import { useStore } from '../shared/store.ts';
import { useStream } from '../shared/stores/stream-store.ts';

/** Shows the confirmation dialog for member and link controls (kill, pause, cut) requested with `askControl`. */
export function ControlPrompt() {
  const controls = useStore(askedControls, (state) => state);
  const ensemble = useStream((state) => (controls === null ? null : state.ensemble));
  if (controls === null || ensemble === null) return null;
  return <ControlDialog ensemble={ensemble} controls={controls} onClose={() => askedControls.set(null)} />;
}
