/** The liveness claims: who must deliver a message in the end. They assume reliable links between members that stay up. */
import type { Claim, EventId, LiveWorld, ProcessId, TraceEvent } from '../../toolkit.ts';
import { broken, PersistentMap, present, undecided, upheld } from '../../toolkit.ts';
import { type Named, stepOf } from '../algorithm/messages.ts';
import { KLEPPMANN } from '../algorithm/options.ts';
import { promisedBy } from './promises.ts';

type Act = Named & { readonly process: ProcessId; readonly event: EventId };
type Packet = { readonly from: ProcessId; readonly to: ProcessId; readonly fate: 'send' | 'lost' | 'receive' };

interface History {
  /** Both by member and message. */
  readonly broadcast: PersistentMap<Act>;
  readonly deliver: PersistentMap<Act>;
  /** By address. */
  readonly packets: PersistentMap<Packet>;
  readonly crashed: PersistentMap<true>;
}

function remember(history: History, event: TraceEvent): History {
  const { packets, crashed } = history;
  const process = event.process ?? '';
  if (event.kind === 'crash') return { ...history, crashed: crashed.set(process, true) };
  if (event.kind === 'send')
    return { ...history, packets: packets.set(event.message, { from: process, to: event.to, fate: 'send' }) };
  if (event.kind === 'receive' || event.kind === 'lost') {
    const packet = packets.get(event.message);
    if (packet === undefined || packet.fate === 'receive') return history;
    return { ...history, packets: packets.set(event.message, { ...packet, fate: event.kind }) };
  }
  const step = stepOf(event);
  if (step === undefined || step.name === 'hold' || step.name === 'local') return history;
  const act = { ...step.detail, process, event: event.id };
  return { ...history, [step.name]: history[step.name].set(`${process} ${act.id}`, act) };
}

/** Why a member that stays up may still lack a message. */
function excuse({ packets, crashed }: History, world: LiveWorld): string | undefined {
  const open = packets.entries(({ to, fate }) => fate !== 'receive' && !crashed.get(to)).map(([, packet]) => packet);
  const lost = open.find(({ from, fate }) => fate === 'lost' && !crashed.get(from));
  if (lost !== undefined) return `Nothing is promised: the link from ${lost.from} to ${lost.to} has lost a message.`;
  // This also excuses validity: a later message that depends on the lost one is held back for ever.
  const unrelayed = world.option('relay') === false ? open.find(({ from }) => crashed.get(from)) : undefined;
  if (unrelayed !== undefined)
    return `Nothing is promised: ${unrelayed.from} has crashed, and nobody relays its messages.`;
  return open.some(({ fate }) => fate === 'send') ? 'Messages are still on their way.' : undefined;
}

/** What a member that stays up does with a message obliges all that stay up to deliver it. */
function obliges(
  act: 'broadcast' | 'deliver',
  words: Pick<Claim, 'id' | 'claim'>,
  alsoExcuses: (history: History, world: LiveWorld) => string | undefined = () => undefined,
): Claim<History> {
  const empty = PersistentMap.empty<never>();
  return {
    ...words,
    source: KLEPPMANN,
    on: ['broadcast', 'deliver', 'send', 'receive', 'lost', 'crash'],
    start: { broadcast: empty, deliver: empty, packets: empty, crashed: empty },
    observe: (history, _, event) => [remember(history, event), undefined],
    conclude(history, world) {
      const correct = world.processes.filter((id) => !history.crashed.get(id));
      for (const [, { id, text, process, event }] of history[act].entries((one) => correct.includes(one.process))) {
        const lacking = correct.find((other) => history.deliver.get(`${other} ${id}`) === undefined);
        if (lacking === undefined) continue;
        const reason = alsoExcuses(history, world) ?? excuse(history, world);
        if (reason !== undefined) return undecided(reason);
        return broken([event], `${process} ${act}s "${text}", but ${lacking} never delivers it.`);
      }
      return upheld();
    },
  };
}

export const validity = obliges(
  'broadcast',
  {
    id: 'validity',
    claim: 'Validity: if the sender never crashes, every member that never crashes delivers its message.',
  },
  ({ crashed }, world) =>
    world.option('order') === 'total' && crashed.get(present(world.processes[0], 'sequencer'))
      ? 'Nothing is promised: the sequencer has crashed.'
      : undefined,
);

export const agreement = promisedBy(
  ['reliable', 'fifo', 'causal', 'total'],
  obliges('deliver', {
    id: 'agreement',
    claim: 'Agreement: of the members that never crash, all deliver a message or none does.',
  }),
);
