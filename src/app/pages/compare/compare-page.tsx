/** The Compare page: two runs under one playhead, their measurements, and where they diverge. */

import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import * as strings from '#strings/compare.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import {
  durationOf,
  isStopped,
  play,
  type SideBySideStore,
  seek,
  sideBySidePlayer,
  stopComputing,
} from '../../../store/side-by-side.ts';
import { PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { SCENARIO, THIS } from '../../../story/plot/variants.ts';
import controls from '../../../views/ui/controls.module.css';
import { RadioButtons } from '../../../views/ui/tabs.tsx';
import { runPlayback } from '../../base/browser/playback.ts';
import { Button } from '../../base/controls/button.tsx';
import { ComputeProgress } from '../../base/controls/compute-progress.tsx';
import { PlayButton } from '../../base/controls/play-button.tsx';
import { Slider } from '../../base/controls/slider.tsx';
import { SpeedSlider, speedText } from '../../base/controls/speed-slider.tsx';
import { TimeText } from '../../base/controls/time-text.tsx';
import { navigate } from '../../document/open/navigate.ts';
import { FaultChoice } from '../../player/map/fault-choice.tsx';
import { showMaps, useCompared, useSnapshot } from '../../tools/compare/compare.ts';
import { Header } from '../layout/header.tsx';
import { ComparedFigures } from './compare-figures.tsx';
import { ComparedMap } from './compare-map.tsx';
import styles from './compare-page.module.css';
import { ComparedRuns } from './compare-runs.tsx';
import { ComparedTexts } from './compare-texts.tsx';
import { playheadOf } from './playhead.ts';
import { RunCard } from './run-card.tsx';

const VIEWS = [
  { id: 'runs', title: strings.runs },
  { id: 'maps', title: strings.faultMaps },
];

export function ComparePage() {
  const { store, number } = useCompared();
  return (
    <>
      <Header title={<h1>{strings.compare}</h1>} />
      {store && <Both key={number} store={store} />}
    </>
  );
}

/** Opens the left run with a plot that has a row for each side. */
function plotBoth(store: SideBySideStore): void {
  const { left, right } = store.getState();
  const plot = { vary: { [SCENARIO]: [THIS, encodeLink(right.scenario, right.protocol)] } };
  void navigate(encodeLink({ ...left.scenario, plot }, left.protocol, { view: PLOT_FIGURE }));
}

function Both({ store }: { readonly store: SideBySideStore }) {
  useEffect(() => runPlayback(sideBySidePlayer(store)), [store]);
  const map = useCompared((state) => state.map);
  return (
    <main className={controls.column} aria-label={strings.compareTwoRuns}>
      <div className={styles.content}>
        <div className={styles.views}>
          <RadioButtons
            name={strings.whatToCompare}
            choices={VIEWS}
            value={map ? 'maps' : 'runs'}
            onChoose={(id) => showMaps(store, id === 'maps' ? 'crash' : undefined)}
          />
          {map && <FaultChoice fault={map} onChoose={(fault) => showMaps(store, fault)} />}
          <Button onClick={() => plotBoth(store)}>{strings.plotBoth}</Button>
        </div>
        {map ? (
          <div className={styles.maps}>
            {(['left', 'right'] as const).map((side) => (
              <RunCard key={side} store={store} side={side}>
                <ComparedMap store={store} side={side} fault={map} />
              </RunCard>
            ))}
          </div>
        ) : (
          <ComparedRuns store={store} />
        )}
        <div className={styles.facts}>
          <ComparedFigures store={store} />
          <ComparedTexts store={store} />
        </div>
      </div>
      <Progress store={store} />
      <Transport store={store} />
    </main>
  );
}

function Progress({ store }: { readonly store: SideBySideStore }) {
  return (
    <ComputeProgress
      runs={[useSnapshot(store, 'left').simulation, useSnapshot(store, 'right').simulation]}
      isStopped={useStore(store, isStopped)}
      onStop={() => stopComputing(store)}
      onContinue={() => store.setState({ stopped: false })}
    />
  );
}

function Transport({ store }: { readonly store: SideBySideStore }) {
  const playing = useStore(store, (state) => state.playing);
  const { cursor } = useSnapshot(store, 'left');
  const duration = useStore(store, durationOf);
  const playhead = useMemo(() => playheadOf(store), [store]);
  const speed = useStore(store, (state) => state.speed);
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
