/** The row and the panel that add a fault to a link. */

import { useState } from 'react';
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import styles from '../../../views/ui/controls.module.css';
import { NumberField } from '../../base/controls/number-field.tsx';
import { useNames } from '../../document/session/use-names.ts';
import { type EditPoint, faultOffer, type Offer } from '../offers/offer.ts';
import { cutOffer, linkOffers } from '../offers/target-offers.ts';
import { ActionRow } from './action-row.tsx';
import { OfferButtons, Reasons, useOffers } from './offer-buttons.tsx';

interface Link {
  readonly from: ProcessId;
  readonly to: ProcessId;
}

const USUAL = { lossPercent: 30, lowMs: 50, highMs: 100 };

export function LinkRow(link: Link) {
  const offers = useOffers((point) => [
    cutOffer(point, link.from, link.to),
    slowOffer(point, link, USUAL.lowMs, USUAL.highMs),
    lossyOffer(point, link, USUAL.lossPercent),
  ]);
  return <ActionRow actions={offers} words={[[strings.cut, strings.heal]]} />;
}

/** A message's panel leads here too, so it has the row's actions. */
export function LinkPanel(link: Link) {
  const { from, to } = link;
  const named = useNames();
  const [loss, setLoss] = useState(USUAL.lossPercent);
  const [low, setLow] = useState(USUAL.lowMs);
  const [high, setHigh] = useState(USUAL.highMs);
  const cuts = useOffers((point) => linkOffers(point, from, to));
  const lossy = useOffers((point) => [lossyOffer(point, link, loss)]);
  const slow = useOffers((point) => [slowOffer(point, link, low, high)]);
  const canHeal = cuts.some(({ fault }) => fault === undefined);
  return (
    <>
      <h2>
        {strings.link(named(from), named(to))}
        {canHeal ? strings.isCut : ''}
      </h2>
      <OfferButtons offers={cuts} />
      <div className={styles.row}>
        <NumberField
          label={strings.loss}
          value={loss}
          min={0}
          max={100}
          unit="%"
          decimals={4}
          width={56}
          onSettle={setLoss}
        />
        <OfferButtons offers={lossy} />
      </div>
      <div className={styles.row}>
        <NumberField label={strings.delay} value={low} min={0} max={60_000} width={56} onSettle={setLow} />
        <NumberField label={strings.to} value={high} min={0} max={60_000} unit="ms" width={56} onSettle={setHigh} />
        <OfferButtons offers={slow} />
      </div>
      <Reasons offers={[...cuts, ...lossy, ...slow]} />
      <p className={styles.hint}>{strings.theFaultStarts}</p>
    </>
  );
}

function lossyOffer(point: EditPoint, link: Link, percent: number): Offer {
  return faultOffer(point, strings.lossy, {
    kind: 'degrade',
    ...link,
    bothWays: true,
    loss: percent / 100,
    at: point.at,
  });
}

function slowOffer(point: EditPoint, link: Link, oneMs: number, otherMs: number): Offer {
  const delay = [Math.min(oneMs, otherMs) * 1000, Math.max(oneMs, otherMs) * 1000] as const;
  return faultOffer(point, strings.slow, { kind: 'degrade', ...link, bothWays: true, delay, at: point.at });
}
