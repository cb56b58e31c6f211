/** Hides the processes, arrows and labels of a moment's picture, or brings them in. */

import { groups, range } from 'd3';
import { useState } from 'react';
import * as strings from '#strings/marks.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { wordsOfMessage } from '../../../draw/scene/input/messages.ts';
import type { MarkTarget } from '../../../story/marks/placed-marks.ts';
import { isHidden, visibilityIn } from '../../../story/marks/visibility.ts';
import { focusOf } from '../../../story/moments/focus.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import { picturesIn } from '../../../views/marks-layer.tsx';
import { useUi } from '../../document/session/ui.ts';
import { type Check, CheckList } from './check-list.tsx';
import { ownMarks, setMarks, setShown } from './mark-actions.ts';
import { targetTitle } from './mark-words.ts';

/** Besides those that are drawn, so many of the latest messages are offered. */
const OTHER_MESSAGES = 10;
const SEARCHED_EVENTS = 2_000;

export function shownPictures(): ReturnType<typeof picturesIn> {
  return picturesIn(document.querySelector('[data-figure]'));
}

export function PictureChoices({ run, moment }: { readonly run: Simulation; readonly moment: Moment | undefined }) {
  const { trace } = run;
  const marks = ownMarks(run, moment);
  const { hidden, shown } = visibilityIn(moment);
  const hiddenLabels = marks.filter(({ kind, text }) => kind === 'hide' && text !== '').map(({ text }) => text);
  // The lists are read once, so that no line moves under the pointer.
  const [{ drawn, messages, labels }] = useState(() => {
    const pictures = shownPictures();
    const drawn = pictures.flatMap(({ targets }) => targets);
    const sends = [...drawn, ...hidden, ...latestSends(run, moment?.at ?? 0)]
      .filter((one) => typeof one === 'number')
      .filter((id) => trace.kind(id) === 'send');
    const words = pictures.flatMap(({ shapes }) => shapes.flatMap(({ label }) => label || []));
    return {
      drawn,
      messages: [...new Set(sends)].sort((a, b) => b - a),
      labels: [...new Set([...words, ...hiddenLabels])],
    };
  });
  const told = focusOf(run, moment).messages.flatMap(({ send, weight }) => (weight === 'sibling' ? [] : send));
  const isOff = (id: MarkTarget) =>
    typeof id === 'string' ? hidden.includes(id) : isHidden(trace, { hidden, shown }, id);
  const ofTarget = (id: MarkTarget): Check => ({
    id,
    title: targetTitle(run, id),
    isOn: !isOff(id) && [...drawn, ...shown, ...told].includes(id),
    set: (isOn) => setShown(moment, [id], isOn),
  });
  const kinds = groups(
    messages.filter((id) => drawn.includes(id) || hidden.includes(id)),
    (id) => wordsOfMessage(run, run, id),
  );
  const ofKind = ([words, sends]: (typeof kinds)[number]): Check => ({
    id: words,
    title: `${words} ×${sends.length}`,
    isOn: sends.some((id) => ofTarget(id).isOn),
    set: (isOn) => setShown(moment, sends, isOn),
  });
  const ofLabel = (text: string): Check => ({
    id: text,
    title: text,
    isOn: !hiddenLabels.includes(text),
    set: (isOn) =>
      setMarks(moment, isOn ? [] : [{ kind: 'hide', text }], (old) => old.kind === 'hide' && old.text === text),
  });
  const view = useUi(({ shownPane, figure = 'scene' }) => (shownPane === 'timeline' ? shownPane : figure));
  const ofView: Check = {
    id: view,
    title: strings.switchToThisView,
    isOn: marks.some(({ kind }) => kind === 'view'),
    set: (isOn) =>
      setMarks(
        moment,
        isOn ? [{ kind: 'view', view: shownPictures()[0]?.view ?? view }] : [],
        ({ kind }) => kind === 'view',
      ),
  };
  return (
    <>
      <CheckList legend={strings.view} checks={[ofView]} />
      <CheckList legend={strings.processesFromHere} checks={trace.lanes.map(ofTarget)} />
      <CheckList legend={strings.labels} checks={labels.map(ofLabel)} />
      <CheckList legend={strings.arrowsByKind} checks={kinds.map(ofKind)} />
      <CheckList legend={strings.arrows} isColumn checks={messages.map(ofTarget)} />
    </>
  );
}

function latestSends({ trace }: Simulation, at: TrueTime): readonly EventId[] {
  const end = trace.countAt(at);
  return range(Math.max(end - SEARCHED_EVENTS, 0), end)
    .filter((id) => trace.kind(id) === 'send')
    .slice(-OTHER_MESSAGES);
}
