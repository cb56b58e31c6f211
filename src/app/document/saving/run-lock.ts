/**
 * A Web Lock per saved run, so that only one tab writes it. If another tab edits the same run, for example a duplicated
 * tab, it saves a copy.
 */

let locked: { readonly id: string; readonly release: () => void } | undefined;

/** Tries to lock the run for this tab. The browser releases the lock when the tab closes or crashes. */
export async function lockRun(id: string): Promise<boolean> {
  // Insecure contexts have no locks. There the revision number detects conflicting writes.
  if (locked?.id === id || navigator.locks === undefined) return true;
  unlockRun();
  return new Promise((resolve) => {
    navigator.locks
      .request(`lightcone run ${id}`, { ifAvailable: true }, (lock) => {
        resolve(lock !== null);
        if (lock === null) return undefined;
        return new Promise<void>((release) => {
          locked = { id, release };
        });
      })
      .catch(() => resolve(true));
  });
}

export function unlockRun(): void {
  locked?.release();
  locked = undefined;
}
