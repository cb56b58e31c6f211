/** Who leads at the end, and what the election has cost. */

import { say, type Words } from '#say';
import { hasSince, isDownAtEnd } from '../../common/recent-history.ts';
import type { EndedRun, OutcomeTelling, ProcessId, Risk, Trace, World } from '../../toolkit.ts';
import { count, eventsOfKind, joined, listOf, livingStates } from '../../toolkit.ts';
import { asks, yields } from '../algorithm/bully.ts';
import { node } from '../algorithm/node.ts';
import { objects, passesOn, wins } from '../algorithm/ring.ts';
import { answerWait, waitOf } from '../algorithm/state.ts';
import { twoLeaders } from '../claims/claims.ts';
import { electionMessages, firstUnled, leadersAmong, runningNodes, UNLED } from './work.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { matches, trace, verdicts, scenario } = run;
  const living = livingStates(node, world);
  const leaders = leadersAmong(living);
  if (leaders.length > 1) {
    const fault = say`${listOf(leaders)} lead at the same time`;
    const isPatient = living.every((state) => waitOf(state) > 2 * state.delayBound);
    const text = joined([
      say`<fault>${fault}</fault>.`,
      isPatient && 'These elections cannot tell a silent node from a crashed one.',
    ]);
    const assumes = [answerWait, asks, yields, passesOn, objects, wins];
    return { result: 'allowed', text, assumes, plain: say`${fault}.` };
  }
  const [leader] = firstUnled(world) ? [] : leadersAmong(runningNodes(world));
  const every = say`every ${living.every((one) => one.leader === leader) ? 'living' : 'running'} node`;
  const isBroken = verdicts.some(({ holds }) => holds === false);
  if (!isBroken && matches.some(({ situation }) => situation === twoLeaders.id)) {
    const fault = say`two nodes led at the same time`;
    const text = leader
      ? say`For a while <fault>${fault}</fault>. Now ${every} follows ${leader}.`
      : say`For a while <fault>${fault}</fault>.`;
    return { result: 'allowed', text };
  }
  if (leader === undefined) return { result: 'open', text: UNLED, safe: 'No two nodes led at the same time.' };
  const sent = electionMessages(trace);
  // Without a failure the leader stays the same, and the cost is all that Bully shows.
  const isCalm = scenario.faults.every(({ kind }) => kind === 'trigger');
  const isKey = isCalm && scenario.options.algorithm !== 'ring' && sent > living.length;
  const plain = joined([
    say`<settled>${leader} leads</settled>, and ${every} knows it.`,
    sent === 0 ? 'No election was held.' : say`That took ${count(sent, 'election message')}.`,
  ]);
  const text = joined([plain, isKey && 'In Bully, each node passes the question on to all higher nodes.']);
  return {
    result: 'fine',
    text,
    assumes: [asks],
    plain,
    isKey,
    risk: isBroken ? undefined : riskIn(run, leader),
  };
}

/** One leader is promised only if every living node answers in time, and none restarts. */
function riskIn({ scenario: { model, network, faults }, trace }: EndedRun, leader: ProcessId): Risk | undefined {
  const damage = twoLeaders.id;
  const because = (cause: Words) => ({
    text: say`${cause} can make a living node look crashed, so two nodes can lead at once.`,
    damage,
  });
  if (model.timing === 'asynchronous' || (model.gst ?? 0) > 0) return because(say`A delay without a bound`);
  if (network.loss > 0 || losesToLiving(trace)) return because(say`A lost message`);
  if (faults.some((fault) => fault.kind === 'pause' && fault.process === leader)) return because(say`A pause`);
  return hasSince(trace, leader, 'restart', -1)
    ? {
        text: 'A restarted node with a higher number takes over, so it can lead at the same time as the node that replaced it.',
        damage,
      }
    : undefined;
}

function losesToLiving(trace: Trace): boolean {
  return eventsOfKind(trace, 'lost').some(
    (id) => trace.word(id) !== 'crashed' && !isDownAtEnd(trace.prefix(id), trace.lanes[trace.to(id)] ?? ''),
  );
}
