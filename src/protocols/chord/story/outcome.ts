/** Whether the lookups found their owners, and whether the ring is whole. */

import { say, type Words } from '#say';
import { count, type EndedRun, joined, type OutcomeTelling, partitionedLinks, type World } from '../../toolkit.ts';
import { ownerOf } from '../algorithm/identifiers.ts';
import { closerSuccessor } from '../algorithm/maintenance.ts';
import { lastStep } from '../algorithm/messages.ts';
import { listLength } from '../algorithm/state.ts';
import { type Members, membersAmong, ringDefect, ringsOf, withWrongSuccessor } from '../claims/ring.ts';
import { hopsOf } from './tell.ts';
import { runningMembers } from './work.ts';

const BROKEN = say`<fault>The ring is broken</fault>`;
const MAX_NAMED = 6;

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const told = tellEnd(world, run);
  const { options, processes } = run.scenario;
  if (told.result !== 'fine' || Number(options.successors) !== 1 || processes.length < 3) return told;
  const text = 'Each node knows only one successor, so a single crash can break the ring.';
  return { ...told, risk: { text, damage: 'ring-broken' } };
}

function tellEnd(world: World, { trace, matches, scenario }: EndedRun): OutcomeTelling {
  const members = membersAmong(world.processes);
  const defect = tellDefect(members);
  const across = lastStep('suspect', trace, ({ at, process, detail: { node } }) =>
    [`${process}-${node}`, `${node}-${process}`].some((link) => partitionedLinks(scenario, at).has(link)),
  );
  const cause = across ? 'In a partition, nodes took the other side for dead.' : '';
  if (defect !== undefined)
    return {
      result: 'allowed',
      text: joined([cause, defect]),
      assumes: [closerSuccessor, listLength],
      plain: defect,
      isKey: true,
    };
  if (matches.some(({ situation }) => situation === 'wrong-owner')) {
    return { result: 'allowed', text: say`A lookup named <fault>a node that did not own the key</fault>.` };
  }
  const running = runningMembers(world);
  const wrong = withWrongSuccessor(running);
  if (wrong !== undefined)
    return { result: 'open', text: say`The run ends before ${wrong.id} has found its right successor.` };
  const last = lastStep('found', trace, ({ detail }) => detail.purpose === 'client')?.detail;
  const nodes = count(running.size, running.size < members.size ? 'running node' : 'node');
  if (last === undefined) {
    return {
      result: 'fine',
      text: say`<settled>The ring is whole</settled>. It has ${nodes}, and each knows its right successor.`,
    };
  }
  const settled = say`${last.owner}, ${ownerOf(last.key, [...members.keys()]) === last.owner ? '' : 'then '}the owner of key ${last.key}`;
  const now = count(last.hops, 'hop');
  return {
    result: 'fine',
    text: say`The ${trace.operations.length > 1 ? 'last ' : ''}lookup found <settled>${settled}</settled>, in <now>${now}</now>. The ring has ${nodes}.`,
    focus: hopsOf(last),
  };
}

function tellDefect(members: Members): Words | undefined {
  const [one = [], other, third] = ringsOf(members);
  if (other && !third && one.length + other.length <= MAX_NAMED)
    return say`${BROKEN} in two: ${one.join(' → ')}, and ${other.join(' → ')}.`;
  const defect = members.size === 0 ? say`no node is left on it` : ringDefect(members);
  return defect && say`${BROKEN}: ${defect}.`;
}
