/** The settings that give up a promise. The same sentence warns of the damage and explains it. */
import { say, type Words } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { type ProcessId, type Risk, type RunSoFar, stateIn, type Trace, type World } from '../../toolkit.ts';
import { broker } from '../algorithm/broker.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isController, type Settings } from '../algorithm/options.ts';

export const RISKS = {
  acks0: {
    text: 'With acks=0 the producer does not notice if a record misses the leader.',
    damage: 'record-dropped',
  },
  acks1: {
    text: 'With acks=1, a record is lost if the leader fails or is replaced after its ack, before a follower has copied it.',
    damage: 'acknowledged-lost',
  },
  unclean: {
    text: 'With unclean elections, a broker that is behind may become the leader, so even acks=all can lose records.',
    damage: 'acknowledged-lost',
  },
  retry: {
    text: 'Without idempotence, a record is stored twice if the producer misses its ack and retries.',
    damage: 'duplicate-record',
  },
} as const satisfies Record<string, Risk>;

/** Not flushing is Kafka's normal mode, which relies on the replicas. */
export function riskOf({ options, brokers, isIdempotent }: Settings): Risk | undefined {
  if (options.acks === '0') return RISKS.acks0;
  if (brokers.length > 1 && options.acks === '1') return RISKS.acks1;
  if (brokers.length > 1 && options['unclean.leader.election.enable']) return RISKS.unclean;
  return isIdempotent ? undefined : RISKS.retry;
}

/**
 * With min.insync.replicas=1, acks=all can come down to one broker. A larger minimum covers one power failure fewer
 * than its value (KIP-966); more of them end in an unclean election, which promises nothing.
 */
export function riskOfFewCopies({ minIsr }: Settings, world: World, trace: Trace): Risk | undefined {
  const [first] = stepsIn('acknowledge', trace);
  if (first === undefined) return undefined;
  const risk = (text: Words) => ({ text, damage: 'acknowledged-lost' });
  const flushes = (id: ProcessId | undefined) => stateIn(broker, world, id)?.settings.options['flush.messages'] === 1;
  const alone = minIsr === 1 ? firstAckWithOneCopy(trace) : undefined;
  if (alone !== undefined) {
    const failure = flushes(alone.process) ? 'lost disk' : 'power failure';
    return risk(
      say`Record ${alone.detail.values[0]} was acknowledged with one copy, so one ${failure} could have lost it.`,
    );
  }
  const unclean = stepsIn('elect', trace).find(({ id, detail }) => id > first.id && detail.from === 'unclean');
  if (unclean !== undefined)
    return risk(
      say`The election of ${unclean.detail.leader} was unclean, and Kafka promises no record across such an election.`,
    );
  const last = stepsIn('isr', trace).find(
    ({ id, detail: { isr } }) => minIsr === 1 && id > first.id && isr.length === 1 && !flushes(isr[0]),
  );
  return (
    last &&
    risk(
      say`For a time, only ${last.detail.isr[0]} was in sync. With min.insync.replicas=1, a power failure there can lose acknowledged records.`,
    )
  );
}

function firstAckWithOneCopy(trace: Trace) {
  const firstCopies = new Map<string, number>();
  for (const { id, detail } of stepsIn('replicate', trace).reverse())
    for (const [index, value] of detail.values.entries()) firstCopies.set(`${detail.offset + index} ${value}`, id);
  return stepsIn('acknowledge', trace).find(
    ({ id, detail: { offset, values } }) => (firstCopies.get(`${offset} ${values[0]}`) ?? Infinity) > id,
  );
}

/** A broker that loses its disk copies its log back. */
export function riskOfWipe(run: RunSoFar): Risk | undefined {
  const isWiped = run.scenario.processes.some((id) => isController(id) && wipedAt(run, id) >= 0);
  return isWiped && run.scenario.processes.filter((id) => !isController(id)).length > 1
    ? {
        text: 'The controller lost its disk and forgot who is in sync, so a broker that lacks records can become the leader.',
      }
    : undefined;
}
