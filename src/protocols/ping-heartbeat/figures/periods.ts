/** On the timeline: what each node believes, wherever that is a suspicion or a mistake. */

import { type SubjectSpans, scanBeliefs } from '../../common/belief-spans.ts';
import { inMs, type LanePeriod, type Scan, type Scenario } from '../../toolkit.ts';
import * as strings from '../strings.ts';

export function periods(scenario: Pick<Scenario, 'processes' | 'duration'>): Scan<readonly LanePeriod[]> {
  const { read, result } = scanBeliefs(scenario);
  return { read, result: (trace) => result(trace).flatMap(periodsAbout) };
}

function periodsAbout({ subject, beliefs }: SubjectSpans): readonly LanePeriod[] {
  const suspects = [`${strings.suspected} ${subject}`, `${subject}?`];
  return beliefs.flatMap(({ observer, spans }) =>
    spans.flatMap(({ from, until, state }, index): readonly LanePeriod[] => {
      const period = { process: observer, from, until };
      const before = spans[index - 1];
      if (state === 'late')
        return [{ ...period, tone: 'neutral', wordings: [strings.stillTrusts(subject), strings.trusted] }];
      if (state === 'false' && before?.state !== 'down')
        return [{ ...period, tone: 'fault', wordings: [strings.wronglySuspects([subject]), ...suspects] }];
      const late = before?.state === 'late' ? [strings.suspectsAfter(subject, inMs(from - before.from, 0))] : [];
      return state === 'down' || state === 'false'
        ? [{ ...period, tone: 'seeking', wordings: [...late, ...suspects] }]
        : [];
    }),
  );
}
