import { Component, type ReactNode, Suspense, useEffect } from 'react';
import { useTranslate } from '../../i18n/language.ts';
import { TypedAhead } from '../keyboard/typed-ahead.tsx';
import { showToast } from '../overlays/toast.ts';
import { LazyFallback } from './lazy-component.tsx';

export interface LazyBoundaryProps {
  /** Shown while the code loads, and if loading fails. */
  readonly fallback: ReactNode;
  /** Set for dialogs with a text field: keys typed while the code loads go into that field. */
  readonly takesKeys?: boolean;
  /** With `takesKeys`: called on Esc, Ctrl+K or a click during loading, so the dialog cannot take the focus later. */
  readonly onCancel?: () => void;
  readonly children: ReactNode;
}

/** Loading and error boundary for a lazily loaded component. If loading fails, the rest of the page keeps working. */
export function LazyBoundary({ fallback, takesKeys = false, onCancel, children }: LazyBoundaryProps) {
  const loading = takesKeys ? <TypedAhead onCancel={onCancel} /> : fallback;
  return (
    <Catch fallback={<Missing>{fallback}</Missing>}>
      <LazyFallback value={loading}>
        {/* Chinese texts suspend if they were not loaded with the code. */}
        <Suspense fallback={loading}>{children}</Suspense>
      </LazyFallback>
    </Catch>
  );
}

class Catch extends Component<LazyBoundaryProps, { readonly isFailed: boolean }> {
  override state = { isFailed: false };

  static getDerivedStateFromError(): { readonly isFailed: boolean } {
    return { isFailed: true };
  }

  override render(): ReactNode {
    return this.state.isFailed ? this.props.fallback : this.props.children;
  }
}

function Missing({ children }: { readonly children: ReactNode }) {
  const t = useTranslate();
  useEffect(() => showToast(t('part.fault')), [t]);
  return children;
}
