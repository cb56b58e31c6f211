/** Constructors for a claim's findings. A message is English, or `bilingual(strings.text, …)` if it has translations. */
import type { Bilingual } from '#language';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { Finding } from '../protocol/claims.ts';

/** A violation. List the earlier event first, then the one that conflicts with it. */
export function broken(events: readonly EventId[], message: string | Bilingual): Finding {
  return finding(false, events, message);
}

export function upheld(message: string | Bilingual = ''): Finding {
  return finding(true, [], message);
}

/** The claim does not apply, or may still come true. The message says which. */
export function undecided(message: string | Bilingual): Finding {
  return finding(null, [], message);
}

/** The claim's premise does not hold. */
export function notPromised(reason: string): Finding {
  return undecided(`Nothing is promised: ${reason}.`);
}

function finding(holds: Finding['holds'], events: readonly EventId[], message: string | Bilingual): Finding {
  return typeof message === 'string' ? { holds, events, message } : { holds, events, ...message };
}
