/** Parts of the lab that come when they are first shown. */
import { type ComponentType, useSyncExternalStore } from 'react';
import * as strings from '#strings/controls.ts';

/** A part of the lab did not come. Browsers remember an import that failed, so that only a reload asks for it again. */
export class NotFetched extends Error {
  constructor(cause: unknown) {
    super(strings.couldNotLoad, {
      cause,
    });
  }
}

/**
 * A component with its code elsewhere; `Meanwhile` is shown until that is there, nothing where it is left out.
 * Not React's `lazy`: what that brings is rendered when nothing else changes, and while a run plays something always does.
 */
export function lazy<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  Meanwhile?: ComponentType<Props>,
): ComponentType<Props> {
  const useCode = fetchOnce(load);
  return (props: Props) => {
    const Shown = useCode() ?? Meanwhile;
    return Shown === undefined ? null : <Shown {...props} />;
  };
}

const notYet = () => () => {};

let awaited = 0;

/** Whether a part that is to be shown is still on its way. */
export const isFetching = () => awaited > 0;

/** A hook that gives what is fetched once for the whole page, and asked for when it is `wanted`; undefined: not there yet. Throws `NotFetched`. */
export function fetchOnce<Value>(load: () => Promise<Value>): (wanted?: boolean) => Value | undefined {
  const listeners = new Set<() => void>();
  let asked = false;
  let now: { readonly value?: Value; readonly failure?: NotFetched } = {};
  const arrive = (next: typeof now) => {
    now = next;
    awaited -= 1;
    for (const listener of [...listeners]) listener();
  };
  const subscribe = (listener: () => void) => {
    listeners.add(listener);
    if (!asked) fetchIt();
    return () => listeners.delete(listener);
  };
  const fetchIt = () => {
    asked = true;
    awaited += 1;
    load().then(
      (value) => arrive({ value }),
      (cause) => arrive({ failure: new NotFetched(cause) }),
    );
  };
  const look = () => now;
  return (wanted = true) => {
    const { value, failure } = useSyncExternalStore(wanted ? subscribe : notYet, look, look);
    if (failure !== undefined) throw failure;
    return value;
  };
}
