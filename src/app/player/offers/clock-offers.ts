/** The changes of a clock that take one press. */

import * as strings from '#strings/popover.ts';
import { lengthText } from '../../../core/base/words.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { boundedFrom } from '../../../core/scenario/validate/check-model.ts';
import { type ClockChange, type ClockFault, usualJump } from '../../../story/clocks/clock-change.ts';
import { type NamedRun, nameOf } from '../../../story/names.ts';
import { type EditPoint, faultOffer, type Offer } from './offer.ts';

const MILLION = 1_000_000;

export function jumpOffers(point: EditPoint, process: ProcessId): readonly Offer[] {
  const { scenario, at } = point;
  const size = Math.min(usualJump(scenario), at >= boundedFrom(scenario.model) ? scenario.network.delay[1] : Infinity);
  return [-size, size].map((by) => {
    const fault = { kind: 'skew', process, by, at } as const;
    return faultOffer(point, (by < 0 ? strings.setBack : strings.setAhead)(lengthText(size)), fault);
  });
}

/** It names the process, which need not be the pressed one. */
export function changeTitle(run: NamedRun, { fault, setting }: ClockChange): string {
  const action = faultTitle(fault, nameOf(run, fault.process));
  const title = fault.at === 0 ? strings.fromTheStart(action) : action;
  return setting === undefined ? title : `${setting.title} + ${title}`;
}

function faultTitle(fault: ClockFault, name: string): string {
  if (fault.kind === 'skew')
    return (fault.by < 0 ? strings.setClockBack : strings.setClockAhead)(name, lengthText(Math.abs(fault.by)));
  const rate = MILLION + fault.ppm;
  return fault.ppm < 0 ? strings.runSlower(name, MILLION / rate) : strings.runFaster(name, rate / MILLION);
}
