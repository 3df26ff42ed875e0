import { type ComponentType, lazy, useState } from 'react';
import { loadModule } from './load-module.ts';

/**
 * Returns a component whose code and texts load at its first render, or at `preload`. With `lazy` alone it would
 * suspend once even if its code had arrived, and React then keeps the fallback for 300 ms.
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> & { readonly preload: () => void } {
  let loaded: ComponentType<Props> | undefined;
  const remember = async (): Promise<{ default: ComponentType<Props> }> => {
    loaded ??= await loadModule(load);
    return { default: loaded };
  };
  const Lazy: ComponentType<Props> = lazy(remember);
  function LazyComponent(props: Props) {
    const [Component] = useState(() => loaded ?? Lazy);
    return <Component {...props} />;
  }
  // A failure is reported when the component is needed.
  return Object.assign(LazyComponent, { preload: () => void remember().catch(() => undefined) });
}
