/** The sentences about what clients get. */
import { joined } from '../../../core/base/words.ts';
import { type FocusSpec, inReach, type RunSoFar, type Telling, type Trace } from '../../../core/sim/define.ts';
import { lackOfMajority } from '../../common/leader.ts';
import * as strings from '../strings.ts';
import { missedWrite } from './outcome.ts';
import type { Told } from './tell-election.ts';
import { clusterOf } from './work.ts';

/** A client times out on the smaller side of a partition. */
export function ofMinorityClient({ process, scenario, world }: Told): Telling | undefined {
  const { processes, flaws, options } = scenario;
  if (flaws.length > 0 || !['log', 'read-index'].includes(String(options.reads ?? 'log'))) return undefined;
  const reached = inReach(world(), process, processes);
  const isMinority =
    2 * reached.length <= processes.length && reached.every((id) => lackOfMajority(clusterOf(world()), id));
  return isMinority && reached.length > 0
    ? {
        text: strings.isUnavailable(process, reached),
        title: strings.titleNoMajority,
        weight: 'key',
        focus: { chain: 0 },
      }
    : undefined;
}

export function ofAnswer({ process, past, scenario, event }: Told): Telling | undefined {
  const index = past.subject(event.id);
  if (past.asked(index).op !== 'read' || past.answered(index)?.status !== 'ok') return undefined;
  const { operations } = past;
  const read = operations[index];
  if (read === undefined) return undefined;
  const seen = `${read.key}=${read.result ?? '∅'}`;
  const missed = missedWrite(read, operations);
  const reply = past.cause(past.cause(event.id));
  const server = past.lanes[past.lane(reply)] ?? '';
  const policy = String(scenario.options.reads ?? 'log');
  const skipsLog = past.word(reply - 1) === 'serve';
  const hasAsked = !policy.endsWith('-follower') && past.word(past.cause(reply)) !== 'Request';
  const hasLease = policy === 'lease' && !scenario.flaws.includes('leader-reads-locally');
  const how = hasAsked ? strings.answersConfirmed : hasLease ? strings.answersByLease : strings.answersAlone;
  const focus: FocusSpec = {
    chain: 1,
    effects: false,
    sends: skipsLog && (hasAsked || hasLease) ? confirmations(past, reply) : [],
    also: [{ type: 'Request', from: process, to: server, until: past.at(reply) }],
    fault: missed && { type: 'Reply', to: process },
  };
  const text = missed
    ? strings.readsStale(process, seen, `${missed.key}=${missed.value}`)
    : strings.reads(process, seen);
  return {
    text: joined([text, skipsLog ? how(server) : '']),
    title: missed ? strings.titleStale : strings.titleReads(process),
    weight: missed ? 'harm' : skipsLog ? 'key' : 'detail',
    phrases: missed && { fault: seen },
    focus,
  };
}

/** How many events back a round of heartbeats is looked for. */
const LOOK_BACK = 200;

/** The answers to the latest round of heartbeats that had reached the leader when it sent `reply`. */
function confirmations(past: Trace, reply: number): readonly number[] {
  const latest = new Map<number, number>();
  for (let id = Math.max(0, reply - LOOK_BACK); id < reply; id += 1)
    if (past.kind(id) === 'receive' && past.word(id) === 'AppendEntriesReply' && past.lane(id) === past.lane(reply))
      latest.set(past.from(id), past.cause(id));
  const { round = 0 } = Object(past.extra(past.cause(past.cause(reply))));
  return [...latest.values()].filter((send) => Object(past.extra(send)).round >= round);
}

/** Where reads depend on it, the answer to a heartbeat says what it means for them. */
export function sceneCaption(send: number, { scenario, trace }: RunSoFar): string | undefined {
  const { success, match, prevIndex } = Object(trace.extra(send));
  if (!success || match > prevIndex) return undefined;
  const { reads } = scenario.options;
  return reads === 'lease' ? strings.grantsLease : reads === 'read-index' ? strings.stillLeads : undefined;
}
