/** The edit that a tool makes to its target. These are the same offers as in the popover of a process or a link. */
import type { Micros, ProcessId } from '../../../core/model/scenario.ts';
import { canEnd } from './add-fault-offers.ts';
import { type EditPoint, faultOffer, type Offer } from './offer.ts';
import { splitOffer } from './side-offers.ts';
import { crashOffer, cutOffer, pauseOffer } from './target-offers.ts';

export type FaultTool = 'crash' | 'pause' | 'cut' | 'skew' | 'partition';

/** A jump of the clock, µs, or a change of its rate, ppm. */
export type ClockAmount = { readonly by: Micros } | { readonly ppm: number };

export interface ToolChoices {
  /** undefined: the fault does not end. */
  readonly length?: Micros | undefined;
  readonly isOneWay?: boolean;
  readonly amount?: ClockAmount;
}

/** `pressed`: one process, the two ends of a link, or one side of a partition. */
export function toolOffer(
  point: EditPoint,
  tool: FaultTool,
  pressed: readonly ProcessId[],
  choices: ToolChoices,
): Offer {
  const offer = offerWithoutEnd(point, tool, pressed, choices);
  const { fault, title, obstacle } = offer;
  const { length } = choices;
  const isLasting = fault?.kind === tool && tool !== 'skew' && canEnd(tool, point.scenario);
  if (!isLasting || length === undefined || obstacle !== undefined) return offer;
  return faultOffer(point, title, { ...fault, until: point.at + length } as typeof fault); // it can have an `until`
}

function offerWithoutEnd(
  point: EditPoint,
  tool: FaultTool,
  pressed: readonly ProcessId[],
  choices: ToolChoices,
): Offer {
  const [process = '', other = ''] = pressed;
  const { amount = { by: 0 }, isOneWay = false } = choices;
  const { at } = point;
  switch (tool) {
    case 'crash':
      return crashOffer(point, process);
    case 'pause':
      return pauseOffer(point, process);
    case 'cut':
      return cutOffer(point, process, other, undefined, !isOneWay);
    case 'skew':
      return faultOffer(
        point,
        tool,
        'by' in amount ? { kind: 'skew', process, at, ...amount } : { kind: 'drift', process, at, ...amount },
      );
    case 'partition':
      return splitOffer(point, pressed);
  }
}
