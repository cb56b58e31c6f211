/** Moments of a lease worth a name. */

import { type EventId, type ProcessId, type Situation, type Step, situationAt } from '../../../core/sim/define.ts';
import { steps } from '../algorithm/messages.ts';

/** By process: the event with which it began to believe in its lease. */
type Believers = Readonly<Record<ProcessId, EventId>>;

const twoBelieve: Situation<Believers> = {
  id: 'two-believe',
  title: 'Two processes believe that they hold the lease',
  on: ['role', 'crash'],
  start: {},
  observe(believers, _, event) {
    const { process = '' } = event;
    const { [process]: __, ...others } = believers;
    if (event.kind !== 'step' || event.detail.role !== 'holder') return [others, undefined];
    const [other] = Object.values(others);
    return [{ ...others, [process]: event.id }, other === undefined ? undefined : [other, event.id]];
  },
};

const refused = situationAt(steps, 'write', {
  id: 'write-refused',
  title: 'The resource refuses a write',
  when: ({ accepted }) => !accepted,
});

/** Memory: who was granted the lease last. */
const takeover: Situation<{ readonly client: string; readonly event: EventId } | null, Step<typeof steps, 'grant'>> = {
  id: 'takeover',
  title: 'Another process gets the lease',
  on: ['grant'],
  start: null,
  observe(last, _, step) {
    const { client } = step.detail;
    if (client == null) return [last, undefined];
    const now = { client, event: step.id };
    return [now, last !== null && last.client !== now.client ? [last.event, now.event] : undefined];
  },
};

export const leaseSituations: readonly Situation[] = [twoBelieve, refused, takeover];
