/** The phases of a diagram's messages, as frames. The protocol's figure of phases names them. */

import type { PhaseReader } from '../../../core/scene/phases.ts';
import { passingWorld, type Simulation } from '../../../core/sim/engine/simulation.ts';
import { withNames } from '../../../story/names.ts';
import { contentOf } from '../../scene/input/content.ts';
import { readerOf } from '../../scene/phases/reader.ts';
import type { Content, Remark } from './content.ts';

/** undefined: the protocol has no such figure. */
export function phaseReaderOf(run: Simulation): PhaseReader | undefined {
  const figures = run.protocol.figures?.flatMap((one) => (typeof one === 'string' ? [] : one.id)) ?? [];
  const world = passingWorld(run, 0);
  const phases = [undefined, ...figures].map((figure) => contentOf(run, world, figure).scene.phases).find(Boolean);
  return phases && readerOf(phases, run);
}

/** A phase begins with its first request, and has the events until the next one begins. */
export function phaseFrames(run: Simulation, content: Pick<Content, 'lanes' | 'dots' | 'arrows'>): readonly Remark[] {
  const { trace, protocol } = run;
  const { lanes, dots, arrows } = content;
  const reader = phaseReaderOf(run);
  const starts = new Map<string, { readonly from: number; readonly text: string; readonly isPart: boolean }>();
  let end = 0;
  for (const { send, endsAt } of arrows.toSorted((a, b) => a.send - b.send)) {
    const event = trace.event(send);
    const phase = event.kind === 'send' ? reader?.phaseOf(event) : undefined;
    if (phase === undefined) continue;
    end = Math.max(end, endsAt);
    const text = withNames(run, phase.part ? `${phase.part.replace(/[:：].*/, '')}: ${phase.title}` : phase.title);
    const isReply = protocol.messages.some(({ type, direction }) => type === trace.word(send) && direction === 'reply');
    const key = `${phase.round} ${text}`;
    if (!isReply && !starts.has(key)) starts.set(key, { text, from: trace.at(send), isPart: !!phase.part });
  }
  return [...starts.values()].flatMap(({ from, text, isPart }, index, all): readonly Remark[] => {
    const next = all[index + 1]?.from ?? end + 1;
    const to = dots.findLast(({ at }) => at < next)?.at ?? from;
    // Where the protocol names its parts, a client's request before them needs no frame.
    if (!isPart && all.some((other) => other.isPart)) return [];
    return to < from ? [] : [{ kind: 'frame', from, to, words: { text }, lanes: [0, lanes.length - 1] }];
  });
}
