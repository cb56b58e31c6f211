/** Tells the notes window the sentence on the wall, and the one that Next leads to. It renders nothing. */
import { useEffect, useMemo } from 'react';
import type { Pieces } from '../../../core/base/pieces.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { type Simulation, worldAt } from '../../../core/sim/engine/simulation.ts';
import { sentenceAt } from '../../../draw/sentence-at.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { adjacentStop } from '../../../story/history/stops.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import { momentShownAt } from '../../../story/moments/shown-moment.ts';
import { useSimulation, useWithPlayhead } from '../../document/session/session.ts';
import { useOutcome } from '../../document/session/told.ts';
import { useWholeRun } from '../../document/session/use-whole-run.ts';
import { useMoment } from '../../player/picture/use-moment.ts';
import { useView } from '../../player/picture/use-view.ts';
import { useNotes } from './slides.ts';

export function NotedSentences() {
  const { pane, figure: shown } = useView(undefined, false);
  const figure = pane === 'timeline' ? undefined : shown?.id;
  const run = useSimulation();
  const whole = useWholeRun();
  const outcome = useOutcome(whole ?? run);
  const { moment } = useMoment();
  // While the run plays, the notes change only with the sentence.
  const at = useWithPlayhead(({ playing, cursor }) => (playing ? (moment?.at ?? 0) : cursor));
  const next = useTask(whole && [whole, at, outcome, figure], nextSentence).last?.value ?? '';
  const now = useMemo(() => textAt(run, at, moment, figure), [run, at, moment, figure]);
  useEffect(() => useNotes.setState({ sentences: [now, next].filter(Boolean) }), [now, next]);
  return null;
}

/** After the last moment comes the outcome, and after that nothing. */
function* nextSentence(
  whole: Simulation,
  at: TrueTime,
  outcome: Moment | undefined,
  figure: string | undefined,
): Pieces<string> {
  if (at >= whole.reached) return '';
  const next = (yield* adjacentStop(whole, at, 1)) ?? whole.reached;
  return textAt(whole, next, yield* momentShownAt(whole, next, outcome), figure);
}

function textAt(run: Simulation, at: TrueTime, moment: Moment | undefined, figure: string | undefined): string {
  const { parts } = sentenceAt(run, worldAt(run, Math.min(at, run.reached)), moment, figure);
  return parts.map(({ text }) => text).join('');
}
