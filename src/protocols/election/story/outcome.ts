/** Who leads at the end, and what the election has cost. */
import { count, joined, listOf } from '../../../core/base/words.ts';
import type { EndedRun, OutcomeTelling, World } from '../../../core/sim/define.ts';
import { asks, yields } from '../algorithm/bully.ts';
import { objects, passesOn, wins } from '../algorithm/ring.ts';
import { answerWait, waitOf } from '../algorithm/state.ts';
import { twoLeaders } from '../claims/claims.ts';
import { livingNodes } from '../figures/scene.ts';
import { electionMessages, firstUnled, leadersAmong, runningNodes, UNLED } from './work.ts';

export function outcome(world: World, { matches, trace, verdicts, scenario }: EndedRun): OutcomeTelling {
  const living = livingNodes(world);
  const leaders = leadersAmong(living);
  if (leaders.length > 1) {
    const fault = `${listOf(leaders)} lead at the same time`;
    const isPatient = living.every((state) => waitOf(state) > 2 * state.delayBound);
    const text = joined([`${fault}.`, isPatient && 'These elections cannot tell a silent node from a crashed one.']);
    const assumes = [answerWait, asks, yields, passesOn, objects, wins];
    return { result: 'allowed', text, assumes, plain: `${fault}.`, phrases: { fault } };
  }
  const [leader] = firstUnled(world) ? [] : leadersAmong(runningNodes(world));
  const every = `every ${living.every((one) => one.leader === leader) ? 'living' : 'running'} node`;
  const isBroken = verdicts.some(({ holds }) => holds === false);
  if (!isBroken && matches.some(({ situation }) => situation === twoLeaders.id)) {
    const fault = 'two nodes led at the same time';
    const text = leader ? `In the end ${every} follows ${leader}, but for a while ${fault}.` : `For a while ${fault}.`;
    return { result: 'allowed', text, phrases: { fault } };
  }
  if (leader === undefined) return { result: 'open', text: UNLED, safe: 'No two nodes led at the same time.' };
  const sent = electionMessages(trace);
  const settled = `${leader} leads`;
  // Without a failure the leader stays the same, and the cost is all that Bully shows.
  const isCalm = scenario.faults.every(({ kind }) => kind === 'trigger');
  const isKey = isCalm && scenario.options.algorithm !== 'ring' && sent > living.length;
  const plain = joined([
    `${settled}, and ${every} knows it.`,
    sent === 0 ? 'No election was held.' : `That took ${count(sent, 'election message')}.`,
  ]);
  const text = joined([plain, isKey && 'In Bully, each node passes the question on to all higher nodes.']);
  return { result: 'fine', text, assumes: [asks], plain, phrases: { settled }, isKey };
}
