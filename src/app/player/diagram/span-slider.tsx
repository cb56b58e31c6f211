/** The two ends of the diagram's span, on a track that has a step for each instant of a send or an arrival. */

import { bisectLeft, bisectRight, group, sort } from 'd3';
import { Slider } from 'radix-ui';
import { useMemo, useState } from 'react';
import * as strings from '#strings/diagram.ts';
import { clamp } from '../../../core/base/geometry.ts';
import { MAX_MESSAGES } from '../../../draw/diagram/space-time/chosen-events.ts';
import { markableFlights, spanMarks, WHOLE_RUN } from '../../../draw/diagram/space-time/first-part.ts';
import { seconds } from '../../../draw/history/operation-words.ts';
import { useGrown } from '../../../views/ui/use-grown.ts';
import styles from './diagram.module.css';
import { isSpanMark, replaceMarks, SLIDE_MESSAGES } from './diagram-edits.ts';
import { useDiagram } from './use-diagram.ts';

type Ends = readonly number[];

/** In a long run the track has so many steps on each side of the span, so that one step can be hit. */
const REACH = 60;

export function SpanSlider() {
  const { run, choices } = useDiagram();
  const { steps, times, sent } = useMemo(() => {
    const at = (event: number) => run.trace.at(event);
    const flights = markableFlights(run, choices);
    const events = sort(flights.flatMap(({ send, end }) => (end < 0 ? send : [send, end])));
    const instants = group(events, at);
    return { steps: [...instants.values()], times: [...instants.keys()], sent: flights.map(({ send }) => at(send)) };
  }, [run, choices]);
  const [dragged, setDragged] = useState<Ends>();
  const last = steps.length - 1;
  const shown = [bisectLeft(times, choices.from), bisectRight(times, choices.to) - 1].map((one) => clamp(one, 0, last));
  const [min = 0, max = 0] = useGrown((before?: Ends) => trackAround(shown, last, before));
  if (sent.length <= SLIDE_MESSAGES) return null;
  const ends = dragged ?? shown;
  const count = ([from = 0, to = 0]: Ends) => bisectRight(sent, times[to] ?? 0) - bisectLeft(sent, times[from] ?? 0);
  // An end takes the other along where the span would get too long.
  const fitted = ([from = 0, to = 0]: Ends): Ends => {
    const fit: [number, number] = [from, to];
    const [other, step] = from === shown[0] ? ([0, 1] as const) : ([1, -1] as const);
    while (count(fit) > MAX_MESSAGES && fit[0] < fit[1]) fit[other] += step;
    return fit;
  };
  const commit = (wanted: Ends) => {
    const [from = 0, to = 0] = fitted(wanted);
    const [start, end] = spanMarks(run, steps[from]?.[0] ?? 0, steps[to]?.at(-1) ?? 0);
    replaceMarks(isSpanMark, (from > 0 && start) || WHOLE_RUN, (to < last && end) || false);
    setDragged(undefined);
  };
  return (
    <div className={styles.span}>
      <Slider.Root
        {...{ min, max }}
        value={[...ends]}
        onValueChange={setDragged}
        // A key commits before it changes the value.
        onValueCommit={(wanted) => queueMicrotask(() => commit(wanted))}
      >
        <Slider.Track className={styles.track}>
          <Slider.Range />
        </Slider.Track>
        {[strings.spanStart, strings.spanEnd].map((name, end) => (
          <Slider.Thumb key={name} aria-label={name} aria-valuetext={seconds(times[ends[end] ?? 0] ?? 0)} />
        ))}
      </Slider.Root>
      <span>{strings.spanOf(seconds(times[ends[0] ?? 0] ?? 0), seconds(times[ends[1] ?? 0] ?? 0))}</span>
    </div>
  );
}

/** The track stays while both ends are inside it. */
function trackAround([from = 0, to = 0]: Ends, last: number, before: Ends = []): Ends {
  const [min = Infinity, max = -1] = before;
  const isInside = (min === 0 || from > min) && (max === last || to < max) && max <= last && min <= max;
  return isInside
    ? before
    : [Math.max(0, Math.min(from, last - 2 * REACH) - REACH), Math.min(last, Math.max(to, 2 * REACH) + REACH)];
}
