/** Requests persistent storage. Without it, the browser may delete the site's data when space is short. */

let asked: Promise<boolean> | undefined;

/** Resolves to whether it was granted. Call it only when there is work to keep, because Firefox prompts the user. */
export function askToPersist(): Promise<boolean> {
  // Pages without a secure connection have no `storage`.
  asked ??= globalThis.navigator?.storage?.persist?.().catch(() => false) ?? Promise.resolve(false);
  return asked;
}
