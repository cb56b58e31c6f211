/** Where two leaders overlap, finds the part of the older ribbon that no line confirms. */
import type { Writable } from '../../../core/base/writable.ts';
import type { RoleChange } from './plain-log.ts';

export interface Reign {
  readonly ribbon: Writable<RoleChange>;
  /** What it leads, if the log names that. */
  readonly group: string | undefined;
  /** The last entry which shows that the process still took itself for the leader. */
  confirmed: number;
}

/** Sets `openFrom` in the ribbons. `reigns` are in the order in which they begin. */
export function markOpenRibbons(reigns: readonly Reign[]): void {
  for (const [index, reign] of reigns.entries()) {
    const { ribbon, confirmed } = reign;
    for (let next = index + 1; next < reigns.length && confirmed < ribbon.until; next += 1) {
      const later = reigns[next];
      if (later === undefined || later.ribbon.entry > ribbon.until) break;
      if (!replaces(later, reign)) continue;
      ribbon.openFrom = Math.max(later.ribbon.entry, confirmed);
      break;
    }
  }
}

function replaces(later: Reign, { ribbon, group }: Reign): boolean {
  const isSameGroup = group === undefined || later.group === undefined || group === later.group;
  // A chain has both a head and a master, which arranges it.
  if ((later.ribbon.title === 'head') !== (ribbon.title === 'head')) return false;
  return isSameGroup && later.ribbon.host !== ribbon.host && (later.ribbon.term ?? Infinity) >= (ribbon.term ?? 0);
}
