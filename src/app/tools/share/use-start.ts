/** Where a link or an embedded frame opens: at the beginning, at a moment of the run, or at a step of the lesson. */

import { useMemo, useState } from 'react';
import * as strings from '#strings/share.ts';
import { currentChapter } from '../../../store/chapter.ts';
import type { Choice } from '../../../views/ui/tabs.tsx';
import { pressPairs } from '../../document/session/hide-result.ts';
import { useSharedQuestion } from '../../document/session/link-question.ts';
import { useSession, useWithPlayhead } from '../../document/session/session.ts';
import { timelinePairs } from '../../document/session/timeline-view.ts';
import { useNames } from '../../document/session/use-names.ts';
import { forbidsLookingAhead, useVeil } from '../../document/session/veil.ts';
import { type Address, lessonAddress, runAddress, type SharedLesson } from './addresses.ts';
import type { SelectFieldProps } from './fields.tsx';

interface Start {
  /** A time of the run, or a step of the lesson from 0; undefined: the beginning. */
  readonly place: number | undefined;
  readonly address: Address;
  readonly select: SelectFieldProps<string>;
}

/** `isAtPlayhead`: the default start is the playhead. A link with a question always opens paused. */
export function useStart(shared: SharedLesson | undefined, view: string | undefined, isAtPlayhead: boolean): Start {
  const { question = '', asked = '' } = useSharedQuestion();
  const scenario = useSession(({ simulation }) => simulation.scenario);
  const protocol = useSession(({ simulation }) => simulation.protocol);
  const cursor = useWithPlayhead((state) => Math.round(state.cursor));
  const times = useTimes(cursor);
  const [chosen, onChange] = useState<string>();
  const value =
    chosen ?? ((isAtPlayhead || question !== '' || asked !== '') && shared === undefined ? String(cursor) : '');
  const place = value === '' && question === '' ? undefined : Number(value);
  const address = useMemo(
    () =>
      shared === undefined
        ? runAddress({ scenario, protocol }, place, view, {
            ...timelinePairs(),
            ...(asked === '' && pressPairs()),
            question,
            asked,
          })
        : lessonAddress(shared, place),
    [shared, scenario, protocol, place, view, question, asked],
  );
  const steps = shared?.lesson.steps.map((_, step) => ({ id: String(step), title: strings.step(step + 1) }));
  const choices = [
    { id: '', title: steps || question !== '' ? strings.beginning : strings.beginningAndPlays },
    ...(steps ?? times),
  ];
  return { place, address, select: { name: strings.opensAt, choices, value, onChange } };
}

/** The moments, numbered as in the strip, and the playhead if it stands between them. */
function useTimes(cursor: number): readonly Choice<string>[] {
  const moments = useWithPlayhead((state) => currentChapter(state)?.moments) ?? [];
  const named = useNames();
  const hidesTitles = useHidesFuture();
  const choices = moments.map(({ at, title }, index) => ({
    id: String(at),
    title: strings.moment(index + 1, hidesTitles ? seconds(at) : named(title)),
  }));
  if (moments.some(({ at }) => at === cursor)) return choices;
  return [{ id: String(cursor), title: strings.playheadAt(seconds(cursor)) }, ...choices];
}

/** Whether a later moment could give away the answer to a question or a puzzle. */
export function useHidesFuture(): boolean {
  return forbidsLookingAhead(useVeil());
}

function seconds(at: number): string {
  return `${(at / 1_000_000).toFixed(3)} s`;
}
