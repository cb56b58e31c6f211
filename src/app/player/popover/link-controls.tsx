/** Popovers that add a fault to a link or to one message. */

import { useState } from 'react';
import * as strings from '#strings/popover.ts';
import { stringifyExact } from '../../../analysis/programs/exact-json.ts';
import { abridged } from '../../../core/base/words.ts';
import { readAddress } from '../../../core/scenario/json-values.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import { findSend } from '../../../core/sim/trace/find-send.ts';
import { payloadOf } from '../../../core/sim/trace/payload.ts';
import type { EventId } from '../../../core/sim/trace/trace-event.ts';
import styles from '../../../views/ui/controls.module.css';
import { NumberField } from '../../base/controls/number-field.tsx';
import { session, useSimulation } from '../../document/session/session.ts';
import { retargetPopover } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { faultOffer } from '../offers/offer.ts';
import { cutOffer, linkOffers } from '../offers/target-offers.ts';
import { CrashButtons, LikeButtons } from './event-faults.tsx';
import { OfferButtons, Reasons, useOffers } from './offer-buttons.tsx';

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

export function MessageControls({ message }: { readonly message: string }) {
  const { trace, protocol } = useSimulation();
  const send = findSend(trace, message);
  if (send === undefined) return <p className={styles.hint}>{strings.isNotSentInThis(message)}</p>;
  // Not after the send, or the playhead would move on to the fault.
  const at = Math.floor(trace.at(send) / 1000) * 1000;
  const payload = payloadOf(trace, send);
  return (
    <>
      <h2 className={styles.label}>
        {message} · {abridged(protocol.caption(trace.word(send), payload))}
      </h2>
      {session.getState().recording?.readOnly === undefined && <MessageFaults message={message} send={send} at={at} />}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
      <section className={styles.payload} tabIndex={0} aria-label={strings.messageContent}>
        {stringifyExact(payload ?? null, 1)}
      </section>
    </>
  );
}

/** An arrow hides its link, so the link's faults are offered here too. */
function MessageFaults({
  message,
  send,
  at,
}: {
  readonly message: string;
  readonly send: EventId;
  readonly at: number;
}) {
  const named = useNames();
  const [by, setBy] = useState(100);
  const link = readAddress(message);
  const offers = useOffers((point) => [
    faultOffer(point, strings.drop, { kind: 'drop', message, at }),
    faultOffer(point, strings.duplicate, { kind: 'duplicate', message, at }),
  ]);
  const cut = useOffers((point) =>
    link ? [cutOffer(point, link.from, link.to, strings.cutTheLink(named(link.from), named(link.to)))] : [],
  );
  const delay = useOffers((point) => [faultOffer(point, strings.delay, { kind: 'delay', message, by: by * 1000, at })]);
  if (link !== undefined && link.from === link.to) return <p className={styles.hint}>{strings.usesNoLink}</p>;
  return (
    <>
      <OfferButtons offers={offers} />
      <CrashButtons send={send} />
      <div className={styles.row}>
        <NumberField
          label={strings.delayBy}
          value={by}
          min={0.001}
          max={600_000}
          unit="ms"
          width={56}
          onSettle={setBy}
        />
        <OfferButtons offers={delay} />
      </div>
      <LikeButtons send={send} by={by * 1000} />
      {link && (
        <div className={styles.row}>
          <OfferButtons offers={cut} />
          <button
            type="button"
            className={styles.button}
            onClick={() => retargetPopover({ kind: 'link', from: link.from, to: link.to })}
          >
            {strings.moreLinkFaults}
          </button>
        </div>
      )}
      <Reasons offers={[...offers, ...delay, ...cut]} />
    </>
  );
}
