/** How a run ends for producers and consumers: records lost, doubled, waiting or safe. */

import { say, type Words } from '#say';
import { comingMessages } from '../../common/coming-messages.ts';
import { wipedAt } from '../../common/past-events.ts';
import type { EndedRun, EventId, OutcomeTelling, ProcessId, Risk, Trace, World } from '../../toolkit.ts';
import { count, endsOf, eventsOfKind, joined, listOf, statesIn, withStatus } from '../../toolkit.ts';
import { broker } from '../algorithm/broker.ts';
import { checksAgain, cutOffset, firstCut, sendsEpoch } from '../algorithm/follower.ts';
import { hasEnoughInSync, mayRejoin, newWatermark } from '../algorithm/leader.ts';
import { isSameRecord } from '../algorithm/log.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import type { Replica } from '../algorithm/replica.ts';
import {
  type ExposedRecord,
  exposedRecords,
  howLost,
  idOf,
  latestLeader,
  lostRecords,
  missingFrom,
  namesOf,
  producedIn,
  survivingLogs,
} from './records.ts';
import { RISKS, riskOf, riskOfFewCopies, riskOfWipe } from './risks.ts';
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
        ? say`Record ${namesOf(gone)} was acknowledged and is lost.`
        : say`Records ${namesOf(gone)} were acknowledged and are lost.`;
    const [reason, risk] = whyLost(leader, gone, world, run);
    return harm('Acked, but lost', loss, reason, risk);
  }
  const vanished = namesOf(isLeading ? missingFrom(leader, exposedRecords('serve', trace)) : []);
  if (vanished)
    return harm('Read, but lost', say`The log has lost ${vanished}.`, 'A leader had already sent that to a consumer.');
  const safe = 'No acknowledged record is lost.';
  const elsewhere = namesOf(missingFrom(leader, exposedRecords('acknowledge', trace)));
  if (elsewhere)
    return {
      result: 'open',
      text: say`The last leader, ${leader.settings.id}, lacks ${elsewhere}, and no other broker has taken over.`,
      safe,
    };
  const records = leader.log.slice(0);
  const offsets = new Map(records.map((record, offset) => [idOf(record), offset]));
  const doubled = namesOf(records.filter((record, offset) => offsets.get(idOf(record)) !== offset));
  if (doubled) return ofDuplicates(doubled, leader);
  const absent = producedIn(trace).filter((record) => !offsets.has(idOf(record)));
  const underWay = [...comingMessages(world), ...world.undelivered].map(({ send }) => send);
  const missed = absent.filter(({ send }) => !underWay.includes(send));
  const dropped = namesOf(missed);
  const isPaused = withStatus(world, 'paused', [leader.settings.id]).length > 0;
  if (leader.settings.options.acks === '0' && dropped && isLeading && !isPaused)
    return harm(
      'Lost unnoticed',
      say`The log lacks ${dropped}.`,
      joined([tellWhereLost(missed[0], trace), RISKS.acks0.text]),
      RISKS.acks0,
    );
  const waiting = [...records.slice(leader.highWatermark), ...absent];
  if (waiting.length > 0)
    return { result: 'open', text: say`The run ends with ${namesOf(waiting)} not committed.`, safe };
  if (records.length === 0) return { result: 'open', text: 'No record was produced.' };
  // An old leader's copy of a retried record has an old epoch, and will be truncated.
  const copies = survivingLogs(world).filter(({ log }) => {
    const [copy, last] = [log.get(records.length - 1), records.at(-1)];
    return isSameRecord(copy, last) && copy?.epoch === last?.epoch;
  });
  const holders = copies.map(({ settings }) => settings.id);
  const down = withStatus(world, 'crashed', holders).length;
  const ofThem = down > 0 ? say`, of which ${down} ${down === 1 ? 'is' : 'are'} down` : '';
  const text = say`<settled>Every record is committed, on ${count(copies.length, 'broker')}${ofThem}.</settled> ${tellTimelyCopy(leader, run) ?? say`None is lost or doubled.`}`;
  return {
    result: 'fine',
    title: 'Nothing is lost',
    safe,
    text,
    risk: riskOf(leader.settings) ?? riskOfWipe(run) ?? riskOfFewCopies(leader.settings, world, trace),
  };
}

function tellWhereLost(record: { readonly send: EventId; readonly value: string } | undefined, trace: Trace): Words {
  if (record === undefined) return '';
  const { send, value } = record;
  const { from, to } = endsOf(trace, send);
  const fate = (kind: 'lost' | 'receive') => eventsOfKind(trace, kind).find((id) => trace.cause(id) === send);
  const loss = fate('lost');
  if (fate('receive') !== undefined) {
    const isAppended = stepsIn('append', trace, { process: to }).some(
      ({ id, detail }) => id > send && detail.values.includes(value),
    );
    return isAppended
      ? say`${to} had appended ${value}, but that copy did not last.`
      : say`${to} got ${value}, but did not append it.`;
  }
  if (loss === undefined) return '';
  if (trace.word(loss) === 'crashed')
    return say`Record ${value} was lost in a crash, on the way from ${from} to ${to}.`;
  return say`Record ${value} was lost on the ${trace.word(loss) === 'cut' ? 'cut link' : 'way'} from ${from} to ${to}.`;
}

function ofDuplicates(names: Words, { settings }: Replica): OutcomeTelling {
  // With acks=0 nobody retries, so the network has made the copy.
  const risk = settings.isIdempotent || settings.options.acks === '0' ? undefined : RISKS.retry;
  const reason = risk?.text ?? 'With idempotence off, Kafka allows that.';
  return harm('A duplicate', say`The log has more than one copy of ${names}.`, reason, risk);
}

/** Why a change of leader has lost nothing although acks=1 waits for no follower. */
function tellTimelyCopy({ settings: { id, options } }: Replica, { trace, matches }: EndedRun): Words | undefined {
  const former = lastStep('acknowledge', trace, ({ process }) => process !== id)?.process;
  if (options.acks !== '1' || !former || matches.some(({ situation }) => situation === 'acknowledged-lost'))
    return undefined;
  return say`${id} had copied all that ${former} acknowledged before it took over.`;
}

function harm(title: Words | undefined, fault: Words, reason: Words, risk?: Risk): OutcomeTelling {
  return {
    result: 'allowed',
    risk,
    title,
    text: joined([say`<fault>${fault}</fault>`, reason]),
    assumes: LOG_RULES,
    plain: fault,
    focus: { rows: ['log'] },
  };
}

function whyLost(
  leader: Replica,
  lost: readonly ExposedRecord[],
  world: World,
  run: EndedRun,
): readonly [Words, Risk | undefined] {
  const isUnclean = stepsIn('elect', run.trace).some(
    ({ detail }) => detail.from === 'unclean' && lost.some(({ epoch }) => epoch < detail.epoch),
  );
  const risk = riskOfLoss(leader, isUnclean);
  const wiped = leader.settings.brokers.filter((id) => lost.some(({ at }) => at <= wipedAt(run, id)));
  const allowed = risk?.text ?? tellUnflushed(lost, wiped, world, run.trace);
  if (wiped.length === 0) return [allowed, risk];
  const [have, disks] = wiped.length === 1 ? ['has', 'its disk'] : ['have', 'their disks'];
  if (allowed) return [say`${allowed} ${listOf(wiped)} ${have} also lost ${disks}.`, undefined];
  const election = isUnclean && 'No broker was known to have every record, so the election was unclean.';
  return [joined([say`${listOf(wiped)} ${have} lost ${disks}.`, election]), undefined];
}

function riskOfLoss({ settings }: Replica, isUnclean: boolean): Risk | undefined {
  const { acks, 'unclean.leader.election.enable': allowsUnclean } = settings.options;
  if (acks === '1') return RISKS.acks1;
  return allowsUnclean && isUnclean ? RISKS.unclean : undefined;
}

function tellUnflushed(lost: readonly ExposedRecord[], wiped: readonly ProcessId[], world: World, trace: Trace): Words {
  const crashed = eventsOfKind(trace, 'crash').map((id) => trace.lanes[trace.lane(id)]);
  const hasLostPower = statesIn(broker, world).some(
    ({ settings: { id, options } }) =>
      options['flush.messages'] !== 1 &&
      crashed.includes(id) &&
      !wiped.includes(id) &&
      lost.some((record) => howLost(id, record, trace) !== 'never had'),
  );
  return hasLostPower ? say`Even acks=all allows that if brokers lose power before they flush.` : '';
}
