/** A statechart on the page. It scrolls to the current state, and hovering gives the words that had no room. */
import { useEffect, useMemo, useRef } from 'react';
import * as strings from '#strings/statechart.ts';
import { present } from '../../core/base/assert.ts';
import { boxAt } from '../../core/base/geometry.ts';
import type { ProcessId, Scenario } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { World } from '../../core/sim/world.ts';
import { MIN_SCALE, type StateBox } from '../../draw/statechart/chart-layout.ts';
import { arrangeChart } from '../../draw/statechart/draw-statechart.ts';
import { layoutChart } from '../../draw/statechart/layout-chart.ts';
import { drawn } from '../shapes.tsx';
import { whenLaidOut } from '../ui/laid-out.ts';
import { RadioButtons } from '../ui/tabs.tsx';
import { Guards, GuardTargets } from './guards.tsx';
import styles from './statechart.module.css';

export interface StatechartViewProps {
  readonly world: World;
  readonly protocol: ProtocolDefinition;
  readonly scenario: Scenario;
  readonly process: ProcessId;
  /** Used to derive a chart of roles for processes without a statechart. */
  readonly trace: Trace;
  readonly size: { readonly width: number; readonly height: number };
  readonly onPickRule?: (rule: string) => void;
  readonly onPick: (process: ProcessId) => void;
}

/** The heights of the header, the process picker and the row of guards, px. */
const HEAD = 40;
const FOOT = 42;
const GUARDS = 26;

export function StatechartView(props: StatechartViewProps) {
  const { world, protocol, scenario, process, trace, size, onPick, onPickRule } = props;
  const state = present(world.processes.find(({ id }) => id === process) ?? world.processes[0], 'a process');
  const narrow = size.width < 560;
  const room = {
    width: size.width,
    height: size.height - HEAD - FOOT - (narrow ? 18 : 0) - (onPickRule && protocol.listing ? GUARDS : 0),
  };
  const draw = useMemo(
    () =>
      arrangeChart({ protocol, scenario, trace }, state.id, { width: room.width, height: room.height }, layoutChart),
    [protocol, scenario, trace, state.id, room.width, room.height],
  );
  const layout = draw(state, world.at);
  const heightScale = Math.max(MIN_SCALE, Math.min(1, room.height / layout.height));
  const widthScale = room.width / layout.width;
  const scale = widthScale >= MIN_SCALE ? Math.min(heightScale, widthScale) : heightScale;
  const scroller = useInView(layout.current, scale);
  return (
    <div className={styles.place} data-narrow={narrow ? '' : undefined}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
      <section ref={scroller} className={styles.scroller} tabIndex={0} aria-label={strings.statechartOf(state.id)}>
        <svg
          className={styles.chart}
          width={layout.width * scale}
          height={layout.height * scale}
          viewBox={`0 0 ${layout.width} ${layout.height}`}
          role="img"
          aria-label={layout.summary}
        >
          {drawn(layout.shapes)}
          {layout.arrows.map(({ arrow, path }) => (
            <path key={arrow.key} d={path} fill="none" stroke="transparent" strokeWidth={12}>
              <title>{arrow.words.join('; ')}</title>
            </path>
          ))}
          {layout.boxes.map(({ id, name, x, y, width, height }) => (
            <rect key={id} {...boxAt({ x, y }, { width, height })} fill="transparent">
              <title>{name}</title>
            </rect>
          ))}
          {onPickRule && <GuardTargets arrows={layout.arrows} protocol={protocol} onPick={onPickRule} />}
        </svg>
      </section>
      {onPickRule && <Guards arrows={layout.arrows} protocol={protocol} onPick={onPickRule} />}
      <RadioButtons
        name={strings.whoseStatechart}
        choices={world.processes.map(({ id }) => ({ id, title: id }))}
        value={state.id}
        onChoose={onPick}
        className={styles.picker}
      />
      {layout.note !== '' && <p className={styles.note}>{layout.note}</p>}
    </div>
  );
}

/** Scrolls the current state into view. */
function useInView(box: StateBox | undefined, scale: number) {
  const scroller = useRef<HTMLElement>(null);
  const x = (box?.x ?? 0) * scale;
  const y = (box?.y ?? 0) * scale;
  useEffect(() => {
    const place = scroller.current;
    if (place === null) return;
    return whenLaidOut(place, () =>
      place.scrollTo({ left: x - place.clientWidth / 2, top: y - place.clientHeight / 2 }),
    );
  }, [x, y]);
  return scroller;
}
