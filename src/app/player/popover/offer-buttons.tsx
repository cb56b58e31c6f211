/** The buttons of a popover, and the sentences that say why some are disabled or limited. */
import type { ReactNode } from 'react';
import * as strings from '#strings/popover.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { printFaultLine } from '../../../core/scenario/text/print.ts';
import { isAllowedBy } from '../../../teach/lesson/task-parts.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { taskIn, useOpen } from '../../document/open/open.ts';
import { session, useCursor, useSession, useSimulation } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';
import type { EditPoint, Offer } from '../offers/offer.ts';
import { editPoint, takeOffer } from '../offers/take-offer.ts';

export interface OfferButton extends Offer {
  readonly press: () => void;
}

interface OfferOptions {
  /** By default, the playhead. */
  readonly at?: TrueTime;
  /** By default, the popover closes. */
  readonly afterPress?: (offer: Offer) => void;
}

/** The run may be playing, so the offers follow the playhead, and a press makes its offer again. */
export function useOffers(
  offersAt: (point: EditPoint) => readonly Offer[],
  { at, afterPress = closePopover }: OfferOptions = {},
): readonly OfferButton[] {
  useSimulation();
  useCursor(at === undefined);
  return offersAt(editPoint(at)).map((shown) => ({
    ...recordable(shown),
    press: () => {
      const alike = offersAt(editPoint(at)).filter(({ title }) => title === shown.title);
      const offer = alike.find(({ label }) => label === shown.label) ?? alike[0];
      if (offer === undefined) return session.tell(strings.noLongerPossible);
      takeOffer(offer, shown.keepsMenu ? {} : { deselects: 'process' });
      if (shown.keepsMenu) return;
      afterPress(offer);
    },
  }));
}

/** A test of a program takes only some faults. */
export function recordable(offer: Offer): Offer {
  const { fault, obstacle } = offer;
  const isRefused = fault && session.getState().recording?.parseFault(printFaultLine(fault)).ok === false;
  return isRefused ? { ...offer, obstacle: obstacle ?? strings.notForPrograms } : offer;
}

interface OfferButtonsProps {
  readonly offers: readonly OfferButton[];
  readonly name?: string;
  /** Other buttons of the same row. */
  readonly children?: ReactNode;
}

/** The buttons, and below them their reasons. */
export function Offers(props: OfferButtonsProps) {
  return (
    <>
      <OfferButtons {...props} />
      <Reasons offers={props.offers} />
    </>
  );
}

export function OfferButtons({ offers, name, children }: OfferButtonsProps) {
  if (offers.length === 0) return null;
  return (
    <fieldset className={controls.prompts} aria-label={name}>
      {offers.map(({ title, obstacle, note, press }, index) => (
        <Button
          // biome-ignore lint/suspicious/noArrayIndexKey: a button keeps the focus when its title changes
          key={index}
          disabled={obstacle !== undefined}
          title={obstacle ?? note}
          onClick={press}
        >
          {title}
        </Button>
      ))}
      {children}
    </fieldset>
  );
}

/** Each reason once. */
export function Reasons({ offers }: { readonly offers: readonly Offer[] }) {
  const reasons = [...offers.map(({ obstacle, note }) => obstacle ?? note), useTaskWarning(offers)];
  return [...new Set(reasons.flatMap((reason) => reason ?? []))].map((reason) => (
    <p key={reason} className={controls.hint}>
      {reason}
    </p>
  ));
}

/** Names the edits that a lesson's task does not count. They can still be tried. */
export function useTaskWarning(offers: readonly Offer[]): string | undefined {
  const task = useOpen(taskIn);
  const scenario = useSession((state) => state.simulation.scenario);
  const possible = offers.filter(({ obstacle }) => obstacle === undefined);
  const uncounted = possible.filter(({ edit }) => task !== undefined && !isAllowedBy(task, edit(scenario), scenario));
  return uncounted.length > 0 ? strings.solveTheTaskWithout(uncounted.map(({ title }) => title).join(', ')) : undefined;
}
