/** Two runs side by side, under one playhead: their pictures, what each gave its clients, and where they part. */
import { useEffect, useMemo } from 'react';
import * as strings from '#strings/compare.ts';
import { playheadOf } from '../../../store/playhead.ts';
import { durationOf, play, runSideBySide, type SideBySideStore, seek } from '../../../store/side-by-side.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { PlayButton } from '../../controls/play-button.tsx';
import { Slider } from '../../controls/slider.tsx';
import { SpeedSlider, speedText } from '../../controls/speed-slider.tsx';
import { TimeText } from '../../controls/time-text.tsx';
import { backToWork } from '../../shell/address.ts';
import { Brand } from '../../shell/brand.tsx';
import { FailureBoundary } from '../../shell/failure-boundary.tsx';
import { turns } from '../../shell/stills.ts';
import { Later } from '../../workbench/later.tsx';
import { RUN_NAMES, useCompared, useCursor, useSides } from './compare.ts';
import styles from './compare-page.module.css';
import { ComparedRun } from './compare-run.tsx';

// The runs need not wait for the code of what is said about them.
const ComparedFigures = lazy(async () => (await import('./compare-figures.tsx')).ComparedFigures);
const Parting = lazy(async () => (await import('./compare-texts.tsx')).Parting);
const ComparedTexts = lazy(async () => (await import('./compare-texts.tsx')).ComparedTexts);

export function ComparePage() {
  const { store, number } = useCompared();
  return store === undefined ? null : <Both key={number} store={store} />;
}

function Both({ store }: { readonly store: SideBySideStore }) {
  useEffect(() => runSideBySide(store, turns.isOpening), [store]);
  return (
    <main className={controls.column} aria-label={strings.compareTwoRuns}>
      <header className={`${controls.bar} ${styles.head}`}>
        <Brand />
        <h1>{strings.compare}</h1>
        <button type="button" className={controls.button} onClick={backToWork}>
          {strings.backToTheWorkbench}
        </button>
      </header>
      <div className={styles.desk}>
        <div className={styles.runs}>
          {(['left', 'right'] as const).map((side) => (
            <FailureBoundary key={side} what={strings.run(RUN_NAMES[side])}>
              <ComparedRun store={store} side={side} />
            </FailureBoundary>
          ))}
        </div>
        <div className={styles.facts}>
          <Later behind>
            <ComparedFigures store={store} />
          </Later>
          <Later behind>
            <Parting store={store} />
          </Later>
          <Later behind>
            <ComparedTexts store={store} />
          </Later>
        </div>
      </div>
      <Transport store={store} />
    </main>
  );
}

function Transport({ store }: { readonly store: SideBySideStore }) {
  const playing = useSides(store, (state) => state.playing);
  const cursor = useCursor(store);
  const duration = useSides(store, durationOf);
  const playhead = useMemo(() => playheadOf(store), [store]);
  const speed = useSides(store, (state) => state.speed);
  return (
    <footer className={`${controls.bar} ${styles.transport}`}>
      <PlayButton playing={playing} onPlay={(next) => play(store, next)} />
      <TimeText playhead={playhead} className={controls.time} />
      <Slider
        name={strings.momentOfBothRuns}
        value={cursor}
        min={0}
        max={duration}
        step={10_000}
        valueText={strings.secondsOf((cursor / 1_000_000).toFixed(2), (duration / 1_000_000).toFixed(2))}
        onChange={(at) => seek(store, at)}
      />
      <div className={styles.speedGroup}>
        <span className={controls.label}>{strings.speed}</span>
        <div className={styles.speed}>
          <SpeedSlider speed={speed} onSpeed={(next) => store.setState({ speed: next })} />
        </div>
        <span className={`${controls.value} ${styles.speedText}`}>{speedText(speed)}</span>
      </div>
    </footer>
  );
}
