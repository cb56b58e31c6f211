/** The settings that give up a promise. The same sentence warns of the damage and explains it. */
import type { Risk, RunSoFar } from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { isController, type Settings } from '../algorithm/options.ts';

export const RISKS = {
  acks0: {
    text: 'With acks=0 the producer does not notice if a record misses the leader.',
    damage: 'record-dropped',
  },
  acks1: {
    text: 'With acks=1, a record is lost if the leader fails after its ack, before a follower has copied it.',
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

/** A broker that loses its disk copies its log back. */
export function riskOfWipe(run: RunSoFar): Risk | undefined {
  const isWiped = run.scenario.processes.some((id) => isController(id) && wipedAt(run, id) >= 0);
  return isWiped && run.scenario.processes.filter((id) => !isController(id)).length > 1
    ? {
        text: 'The controller lost its disk and forgot who is in sync, so a broker that lacks records can become the leader.',
      }
    : undefined;
}
