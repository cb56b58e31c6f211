/** The settings that give up a promise. The same sentence warns of the damage and explains it. */

import { say } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { type Risk, type RunSoFar, statesIn, type World } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isMonitor, type Options } from '../algorithm/options.ts';
import { server } from '../algorithm/server.ts';

export const ASYNCHRONOUS: Risk = {
  text: 'With asynchronous replication, a write is lost if the primary fails after its ok, before a backup has a copy.',
  damage: 'acknowledged-lost',
};

const READS: Partial<Record<Options['reads'], string>> = {
  backup: 'A backup answers reads at once, so it returns an old value if it is behind.',
  session:
    'With session reads, a backup waits only for what this client has seen, so it can miss another client’s write.',
};

export function riskOfReads({ reads }: Options): Risk | undefined {
  const text = READS[reads];
  return text === undefined ? undefined : { text, damage: 'stale-read' };
}

export function riskIn(world: World, run: RunSoFar): Risk | undefined {
  const { operations } = run.trace;
  const [first, ...backups] = statesIn(server, world);
  const writes = operations.filter(({ op }) => op === 'write');
  if (first === undefined || backups.length === 0 || writes.length === 0) return undefined;
  const { ack, reads } = first.options;
  if (ack === 'primary' && backups.some(({ options }) => options.promotable)) return ASYNCHRONOUS;
  const mayMiss = operations.some(
    ({ op, key, client, invoke }) =>
      op === 'read' &&
      writes.some(
        (write) => write.key === key && write.invoke < invoke && (reads === 'backup' || write.client !== client),
      ),
  );
  return (mayMiss ? riskOfReads(first.options) : undefined) ?? riskOfWipe(run, ack);
}

function riskOfWipe(run: RunSoFar, ack: Options['ack']): Risk | undefined {
  const firstWrite = stepsIn('append', run.trace)[0]?.at ?? Infinity;
  const wiped = run.scenario.processes.find((id) => wipedAt(run, id) >= (isMonitor(id) ? 0 : firstWrite));
  if (wiped === undefined || ack === 'primary') return undefined;
  return {
    text: isMonitor(wiped)
      ? say`${wiped} lost its disk and forgot the epoch, so it can give one epoch two primaries.`
      : say`${wiped} lost its disk. If a failover relies on its log before it has caught up, a write with an ok is lost.`,
  };
}
