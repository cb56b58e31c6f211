/** A what-if: the old run above, the new one below, and a sentence on how they differ. */
import { useMemo, useState } from 'react';
import * as strings from '#strings/what-if.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import type { Divergence, Pair } from '../../../core/sim/trace/divergence.ts';
import type { EventId } from '../../../core/sim/trace/trace-event.ts';
import type { Change } from '../../../draw/timeline/change.ts';
import { playheadOf } from '../../../store/playhead.ts';
import type { Selection } from '../../../story/view/selection.ts';
import controls from '../../../views/ui/controls.module.css';
import { RadioButtons } from '../../../views/ui/tabs.tsx';
import { session, useCursor, useLiveSimulation, useSession } from '../../document/session/session.ts';
import { usePageTheme, useUi } from '../../document/session/ui.ts';
import { divergenceSentence, firstWords, flagWords, sameSentence } from './divergence-words.ts';
import { RunTimeline } from './run-timeline.tsx';
import { StillTimeline } from './still-timeline.tsx';
import { useDivergence } from './use-divergence.ts';
import styles from './what-if.module.css';

const SIDES = [
  { id: 'before', title: strings.oldRun },
  { id: 'now', title: strings.newRun },
] as const;

/** Runs of up to so many events are compared during a drag. */
const LIVE_EVENTS = 20_000;

export function WhatIf() {
  const before = useSession((state) => state.reference?.simulation);
  return before === undefined ? null : <Both before={before} />;
}

function Both({ before }: { readonly before: Simulation }) {
  const now = useLiveSimulation();
  const [side, setSide] = useState<keyof Pair>('now');
  const { found, isFinal } = useDivergence(before, now, LIVE_EVENTS);
  // How the runs differ would give the answer away.
  const asking = useUi((state) => state.asking !== undefined);
  const shown = asking ? undefined : found;
  const [oldChange, newChange] = useMemo(
    () => [changeOf(shown, 'before', before), changeOf(shown, 'now', now)],
    [shown, before, now],
  );
  return (
    <section className={`${controls.column} ${styles.whatIf}`} aria-label={strings.whatIf} data-side={side}>
      <Bar before={before} now={now} found={shown} isFinal={isFinal} asking={asking} />
      <RadioButtons
        name={strings.whichRunIsShown}
        choices={SIDES}
        value={side}
        onChoose={setSide}
        className={styles.sides}
      />
      <div className={`${styles.run} ${styles.before}`}>
        <h2 className={styles.name}>{strings.oldRun}</h2>
        <OldRun simulation={before} change={oldChange} />
      </div>
      <div className={`${styles.run} ${styles.now}`}>
        <h2 className={styles.name}>{strings.newRun}</h2>
        <RunTimeline name={strings.timelineOfTheNewRun} change={newChange} />
      </div>
    </section>
  );
}

function changeOf(found: Divergence | undefined, side: keyof Pair, simulation: Simulation): Change | undefined {
  if (found === undefined) return undefined;
  const coneOf = new Map(found.places.map(({ process, cone }) => [process, cone[side]]));
  return {
    side: side === 'before' ? 'old' : 'new',
    at: found.at,
    words: flagWords(found, side, simulation),
    uniqueEvents: side === 'before' ? found.onlyBefore : found.onlyNow,
    cone: simulation.trace.lanes.map((process) => coneOf.get(process) ?? -1),
  };
}

interface BarProps {
  readonly before: Simulation;
  readonly now: Simulation;
  readonly found: Divergence | undefined;
  readonly isFinal: boolean;
  /** A lesson waits for an answer. */
  readonly asking: boolean;
}

function Bar({ before, now, found, isFinal, asking }: BarProps) {
  const dragging = useSession((state) => state.dragBase !== undefined);
  const settled = !dragging && isFinal;
  const first = found && firstWords(found, before, now);
  const sentence = asking ? strings.answerFirst : sentenceOf(before, now, found, settled);
  return (
    <div className={styles.bar}>
      <div className={styles.words}>
        <p data-testid="what-if">{sentence}</p>
        {first !== undefined && (
          <p className={styles.first} data-testid="first-difference">
            <span>
              <strong>{strings.thenLabel}</strong> {first.before}
            </span>{' '}
            <span>
              <strong>{strings.nowLabel}</strong> {first.now}
            </span>
          </p>
        )}
        <p className={controls.unseen} aria-live="polite">
          {settled ? sentence : ''}
        </p>
      </div>
      <div className={styles.ends}>
        <button type="button" className={`${controls.button} ${controls.primary}`} onClick={() => session.keepNew()}>
          {strings.keepTheNewRun}
        </button>
        <button type="button" className={controls.button} onClick={() => session.backToOld()}>
          {strings.backToTheOldOne}
        </button>
      </div>
    </div>
  );
}

function sentenceOf(before: Simulation, now: Simulation, found: Divergence | undefined, settled: boolean): string {
  if (found !== undefined) return divergenceSentence(found);
  if (isSameScenario(before.scenario, now.scenario)) return strings.theOldRunIsKept;
  return settled ? sameSentence(before, now) : strings.computingTheNewRun;
}

interface OldRunProps {
  readonly simulation: Simulation;
  readonly change: Change | undefined;
}

/** The old run's timeline, which shares the new run's playhead. */
function OldRun({ simulation, change }: OldRunProps) {
  const { duration } = simulation.scenario;
  const window = useSession((state) => state.window);
  const cursor = useCursor();
  const segments = useUi((state) => state.segments);
  const theme = usePageTheme();
  const veiled = useUi(({ asking }) => asking !== undefined);
  const [hover, setHover] = useState<EventId>();
  const [selection, select] = useState<Selection>();
  const playhead = useMemo(() => playheadOf(session, () => duration), [duration]);
  return (
    <StillTimeline
      veiled={veiled}
      name={strings.timelineOfTheOldRun}
      {...{ simulation, change, window, cursor, playhead, selection, hover, theme, segments }}
      onSelect={select}
      onHover={setHover}
      onSeek={session.seek}
      onWindow={session.setWindow}
    />
  );
}
