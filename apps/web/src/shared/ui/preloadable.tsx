import { type ComponentType, lazy, useState } from 'react';

/**
 * Works like `lazy`, and adds `preload`. A lazy component suspends once even if its code has arrived, and React then
 * keeps the fallback for 300 ms.
 */
export function preloadable<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> & { readonly preload: () => void } {
  let loaded: ComponentType<Props> | undefined;
  const remember = async (): Promise<{ default: ComponentType<Props> }> => {
    loaded ??= await load();
    return { default: loaded };
  };
  const Lazy: ComponentType<Props> = lazy(remember);
  function Preloadable(props: Props) {
    const [Component] = useState(() => loaded ?? Lazy);
    return <Component {...props} />;
  }
  // A failure is reported when the component is needed.
  return Object.assign(Preloadable, { preload: () => void remember().catch(() => undefined) });
}
