/** The service worker's globals. TypeScript's own types for them cannot be used together with those of the DOM. */
import type { Build } from './build.ts';

interface LifecycleEvent {
  waitUntil(work: Promise<unknown>): void;
}

interface FetchEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

interface Scope {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    claim(): Promise<void>;
    matchAll(options: ClientQueryOptions): Promise<readonly { readonly id: string; readonly url: string }[]>;
  };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'install' | 'activate', listener: (event: LifecycleEvent) => void): void;
  addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void;
}

declare const self: Scope;
/** Defined by `scripts/offline.ts`. */
declare const LIGHTCONE_BUILD: Build;

export const worker: Scope = self;
export const BUILD: Build = LIGHTCONE_BUILD;

/**
 * Caches belong to the origin, which other labs may share, so the name has this lab's folder. It must not begin with
 * "lightcone-", because workers of earlier releases delete those.
 */
export const CACHE_PREFIX = `lightcone ${worker.registration.scope} `;
export const CACHE_NAME = CACHE_PREFIX + BUILD.version;
