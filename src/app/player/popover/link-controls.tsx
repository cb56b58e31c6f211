/** The popover that adds a fault to a link. */

import { useState } from 'react';
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import styles from '../../../views/ui/controls.module.css';
import { NumberField } from '../../base/controls/number-field.tsx';
import { useNames } from '../../document/session/use-names.ts';
import { faultOffer } from '../offers/offer.ts';
import { linkOffers } from '../offers/target-offers.ts';
import { More } from './more.tsx';
import { OfferButtons, Offers, useOffers } from './offer-buttons.tsx';

export function LinkControls({ from, to }: { readonly from: ProcessId; readonly to: ProcessId }) {
  const named = useNames();
  const [loss, setLoss] = useState(30);
  const [low, setLow] = useState(50);
  const [high, setHigh] = useState(100);
  const link = { kind: 'degrade', from, to, bothWays: true } as const;
  const delay = [Math.min(low, high) * 1000, Math.max(low, high) * 1000] as const;
  const cuts = useOffers((point) => linkOffers(point, from, to));
  const lossy = useOffers((point) => [faultOffer(point, strings.lossy, { ...link, loss: loss / 100, at: point.at })]);
  const slow = useOffers((point) => [faultOffer(point, strings.slow, { ...link, delay, at: point.at })]);
  const canHeal = cuts.some(({ fault }) => fault === undefined);
  return (
    <>
      <h2 className={styles.label}>
        {strings.link(named(from), named(to))}
        {canHeal ? strings.isCut : ''}
      </h2>
      <Offers offers={[...cuts.filter(({ isExtra }) => !isExtra), ...slow, ...lossy]} />
      <More>
        <OfferButtons offers={cuts.filter(({ isExtra }) => isExtra)} />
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
        <p className={styles.hint}>{strings.theFaultStarts}</p>
      </More>{' '}
    </>
  );
}
