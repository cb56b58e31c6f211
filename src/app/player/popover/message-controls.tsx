/** A message's popover, as a row of buttons and as a full panel: its fields, and the faults that can affect it. */

import { useState } from 'react';
import * as strings from '#strings/popover.ts';
import { abridged } from '../../../core/base/words.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { findSend } from '../../../core/model/trace/find-send.ts';
import { payloadOf } from '../../../core/model/trace/payload.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { endsOf } from '../../../story/find-messages.ts';
import { withLabels } from '../../../story/message-labels.ts';
import { withNames } from '../../../story/names.ts';
import { labelOfMessage } from '../../../story/path/message-words.ts';
import type { Target } from '../../../story/view/selection.ts';
import styles from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { NumberField } from '../../base/controls/number-field.tsx';
import { session, useSimulation } from '../../document/session/session.ts';
import { retargetPopover } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { MarkButtons } from '../marks/mark-buttons.tsx';
import { type EditPoint, faultOffer, type Offer } from '../offers/offer.ts';
import { cutOffer } from '../offers/target-offers.ts';
import { ActionRow } from './action-row.tsx';
import { DeleteStroke } from './delete-stroke.tsx';
import { CrashButtons, LikeButtons } from './event-faults.tsx';
import { MessageFields } from './message-fields.tsx';
import { OfferButtons, Offers, Reasons, useOffers } from './offer-buttons.tsx';
import { CollapsedSection } from './rare.tsx';
import menu from './target-popover.module.css';

const USUAL_DELAY_MS = 100;

export function MessageRow({ message }: { readonly message: string }) {
  const run = useSimulation();
  const sent = sentOf(run.trace, message);
  const subject = sent && withNames(run, String(labelOfMessage(run, sent.send)));
  const offers = useOffers((point) => (sent ? usualOffers(point, sent) : []));
  const actions = sent?.from === sent?.to ? offers.map((one) => ({ ...one, obstacle: strings.usesNoLink })) : offers;
  return <ActionRow actions={actions} subject={subject} words={[[], [], [], [strings.cut, strings.heal]]} />;
}

/** The panel repeats the row's actions, because users look at the fields to decide what to do with a message. */
export function MessagePanel({ target }: { readonly target: Extract<Target, { readonly kind: 'message' }> }) {
  const { message } = target;
  const named = useNames();
  const { trace, protocol, scenario } = useSimulation();
  const sent = sentOf(trace, message);
  if (sent === undefined) return <h2>{strings.isNotSentInThis(message)}</h2>;
  const { send, from, to } = sent;
  const payload = payloadOf(trace, send);
  const isEditable = session.getState().recording?.readOnly === undefined;
  return (
    <>
      <h2>
        {named(from)} → {named(to)}
        <span className={menu.state}>
          {' '}
          · {named(abridged(withLabels(protocol, scenario).caption(trace.word(send), payload)))}
        </span>
      </h2>
      <MessageFields address={message} type={trace.word(send)} payload={payload ?? null} />
      {isEditable && (from === to ? <p className={styles.hint}>{strings.usesNoLink}</p> : <UsualFaults {...sent} />)}
      <DeleteStroke target={target} />
      <CollapsedSection>
        {isEditable && from !== to && <OtherFaults {...sent} />}
        <MarkButtons target={target} />
      </CollapsedSection>
    </>
  );
}

interface Sent {
  readonly message: string;
  readonly send: EventId;
  readonly at: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
}

function sentOf(trace: Trace, message: string): Sent | undefined {
  const send = findSend(trace, message);
  if (send === undefined) return undefined;
  const { from, to } = endsOf(trace, send);
  // Round down: if the fault came after the send, adding it would move the playhead forward.
  return { message, send, at: Math.floor(trace.at(send) / 1000) * 1000, from, to };
}

/** Includes cutting the link, because the message's arrow covers the link and takes its presses. */
function usualOffers(point: EditPoint, { message, at, from, to }: Sent): readonly Offer[] {
  const cut = cutOffer(point, from, to, withNames(point, strings.cutTheLink(from, to)));
  return [
    faultOffer(point, strings.drop, { kind: 'drop', message, at }),
    faultOffer(point, strings.delay, { kind: 'delay', message, by: USUAL_DELAY_MS * 1000, at }),
    faultOffer(point, strings.duplicate, { kind: 'duplicate', message, at }),
    cut.fault ? { ...cut, verb: strings.cut } : cut,
  ];
}

function UsualFaults(sent: Sent) {
  return <Offers offers={useOffers((point) => usualOffers(point, sent))} />;
}

function OtherFaults({ message, send, at, from, to }: Sent) {
  const [by, setBy] = useState(USUAL_DELAY_MS);
  const delay = useOffers((point) => [
    faultOffer(point, strings.delayThatLong, { kind: 'delay', message, by: by * 1000, at }),
  ]);
  return (
    <>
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
      <div className={styles.row}>
        <Button onClick={() => retargetPopover({ kind: 'link', from, to })}>{strings.moreLinkFaults}</Button>
      </div>
      <Reasons offers={delay} />
    </>
  );
}
