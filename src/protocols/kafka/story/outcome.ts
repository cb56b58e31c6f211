/** How a run ends for producers and consumers: records lost, doubled, waiting or safe. */

import { count, joined, listOf } from '../../../core/base/words.ts';
import { type EndedRun, type OutcomeTelling, type World, withStatus } from '../../../core/sim/define.ts';
import { comingMessages } from '../../common/coming-messages.ts';
import { wipedAt } from '../../common/past-events.ts';
import { checksAgain, cutOffset, firstCut, sendsEpoch } from '../algorithm/follower.ts';
import { hasEnoughInSync, mayRejoin, newWatermark } from '../algorithm/leader.ts';
import { isSameRecord } from '../algorithm/log.ts';
import { stepsIn } from '../algorithm/messages.ts';
import type { Replica } from '../algorithm/replica.ts';
import {
  type ExposedRecord,
  exposedRecords,
  idOf,
  latestLeader,
  lostRecords,
  missingFrom,
  namesOf,
  producedIn,
  survivingLogs,
} from './records.ts';
import { tellShortRead, tellShutOut, tellUncut } from './stalls.ts';

/** A change of any of these can lose or double a record that the settings alone would not. */
const LOG_RULES = [hasEnoughInSync, newWatermark, mayRejoin, firstCut, sendsEpoch, cutOffset, checksAgain];

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, verdicts } = run;
  const leader = latestLeader(world, trace);
  if (leader === undefined || verdicts.some(({ holds }) => holds === false)) return undefined;
  const told = ofRecords(leader, world, run);
  const stall = tellUncut(world, trace) || tellShutOut(leader) || tellShortRead(trace);
  if (stall === '') return told;
  return told.result === 'allowed' ? harm(told.title, joined([told.plain, stall]), '') : harm('Held back', stall, '');
}

function ofRecords(leader: Replica, world: World, run: EndedRun): OutcomeTelling {
  const { trace } = run;
  const isLeading = leader.partition.leader === leader.settings.id;
  const gone = lostRecords(leader, world, trace);
  if (gone.length > 0) {
    const loss =
      new Set(gone.map(({ value }) => value)).size === 1
        ? `Record ${namesOf(gone)} was acknowledged and is lost.`
        : `Records ${namesOf(gone)} were acknowledged and are lost.`;
    return harm('Acked, but lost', loss, whyLost(leader, gone, run));
  }
  const vanished = namesOf(isLeading ? missingFrom(leader, exposedRecords('serve', trace)) : []);
  if (vanished)
    return harm('Read, but lost', `The log has lost ${vanished}.`, 'A leader had already sent that to a consumer.');
  const records = leader.log.slice(0);
  const offsets = new Map(records.map((record, offset) => [idOf(record), offset]));
  const doubled = namesOf(records.filter((record, offset) => offsets.get(idOf(record)) !== offset));
  if (doubled)
    return harm(
      'A duplicate',
      `The log has more than one copy of ${doubled}.`,
      'With idempotence off, Kafka allows that.',
    );
  const absent = producedIn(trace).filter((record) => !offsets.has(idOf(record)));
  const underWay = [...comingMessages(world), ...world.undelivered].map(({ send }) => send);
  const dropped = namesOf(absent.filter(({ send }) => !underWay.includes(send)));
  const isPaused = withStatus(world, 'paused', [leader.settings.id]).length > 0;
  if (leader.settings.options.acks === '0' && dropped && isLeading && !isPaused)
    return harm('Lost unnoticed', `The log lacks ${dropped}.`, 'The producer never finds out: acks=0 allows that.');
  const safe = 'No acknowledged record is lost.';
  const waiting = [...records.slice(leader.highWatermark), ...absent];
  if (waiting.length > 0) return { result: 'open', text: `The run ends with ${namesOf(waiting)} not committed.`, safe };
  if (records.length === 0) return { result: 'open', text: 'No record was produced.' };
  // An old leader's copy of a retried record has an old epoch, and will be truncated.
  const copies = survivingLogs(world).filter(({ log }) => {
    const [copy, last] = [log.get(records.length - 1), records.at(-1)];
    return isSameRecord(copy, last) && copy?.epoch === last?.epoch;
  });
  const holders = copies.map(({ settings }) => settings.id);
  const down = withStatus(world, 'crashed', holders).length;
  const ofThem = down > 0 ? `, of which ${down} ${down === 1 ? 'is' : 'are'} down` : '';
  const settled = `Every record is committed, on ${count(copies.length, 'broker')}${ofThem}.`;
  const text = `${settled} None is lost or doubled.`;
  return { result: 'fine', title: 'Nothing is lost', safe, text, phrases: { settled } };
}

function harm(title: string | undefined, fault: string, reason: string): OutcomeTelling {
  return {
    result: 'allowed',
    title,
    text: joined([fault, reason]),
    assumes: LOG_RULES,
    plain: fault,
    phrases: { fault },
  };
}

function whyLost(leader: Replica, lost: readonly ExposedRecord[], run: EndedRun): string {
  const isUnclean = stepsIn('elect', run.trace).some(
    ({ detail }) => detail.from === 'unclean' && lost.some(({ epoch }) => epoch < detail.epoch),
  );
  const allowed = whyAllowed(leader, isUnclean);
  const wiped = leader.settings.brokers.filter((id) => lost.some(({ at }) => at <= wipedAt(run, id)));
  if (wiped.length === 0) return allowed;
  const [have, disks] = wiped.length === 1 ? ['has', 'its disk'] : ['have', 'their disks'];
  if (allowed) return `${allowed} ${listOf(wiped)} ${have} also lost ${disks}.`;
  const election = isUnclean && 'No broker was known to have every record, so the election was unclean.';
  return joined([`${listOf(wiped)} ${have} lost ${disks}.`, election]);
}

function whyAllowed({ settings }: Replica, isUnclean: boolean): string {
  const { acks, 'unclean.leader.election.enable': allowsUnclean } = settings.options;
  if (acks === '1') return 'acks=1 allows that: the leader waits for no follower.';
  if (allowsUnclean && isUnclean) return 'An unclean election allows that, even with acks=all.';
  return settings.options['flush.messages'] > 1
    ? 'Even acks=all allows that if brokers lose power before they flush.'
    : '';
}
