/** Components whose code is loaded when they are first shown: pages, dialogs and menus, figures, and editors. */
import { type ComponentType, useSyncExternalStore } from 'react';
import * as strings from '#strings/controls.ts';

/** A module could not be loaded. Browsers remember a failed import, so only a reload requests it again. */
export class NotFetched extends Error {
  constructor(cause: unknown) {
    super(strings.couldNotLoad, { cause });
  }
}

type Lazy<Props> = ComponentType<Props> & { readonly preload: () => Promise<unknown> };

/**
 * Renders `Fallback`, or nothing, until the component is loaded; throws `NotFetched` if it cannot be.
 * React's own `lazy` renders the result only when no other update is pending, and during playback one always is.
 */
export function lazy<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  Fallback?: ComponentType<Props>,
): Lazy<Props> {
  let loading: Promise<unknown> | undefined;
  let result: ComponentType<Props> | NotFetched | undefined;
  const preload = () => {
    loading ??= load().then(
      (component) => (result = component),
      (cause) => (result = new NotFetched(cause)),
    );
    return loading;
  };
  const subscribe = (onLoad: () => void) => {
    void preload().then(onLoad);
    return () => {};
  };
  const read = () => result;
  const Lazy = (props: Props) => {
    const Shown = useSyncExternalStore(subscribe, read, read) ?? Fallback;
    if (Shown instanceof NotFetched) throw Shown;
    return Shown === undefined ? null : <Shown {...props} />;
  };
  return Object.assign(Lazy, { preload });
}

/** For a part that nobody has asked for, such as a hint. If it cannot be loaded, the page goes on without it. */
export function extra<Props extends object>(load: () => Promise<ComponentType<Props>>): Lazy<Props> {
  return lazy(() => load().catch(() => () => null));
}
