/** Says that a request was not sent, and why, and offers to send it. */
import * as strings from '#strings/answer.ts';
import { isNotSent } from '#strings/faults.ts';
import { timeText } from '../../../core/base/words.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { isSameLine, plannedTimeOf } from '../../../core/sim/staging/written.ts';
import type { Session } from '../../../store/session/state.ts';
import { removeRequest } from '../../../store/setting-edits.ts';
import type { Unsent } from '../../../story/outcome/unsent.ts';
import { Button } from '../../base/controls/button.tsx';
import { editAt } from '../../document/session/edit-at.ts';
import { session, useSession, useSimulation } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { drawnRequest, requestLabel } from '../offers/request-actions.ts';
import { resendOffer } from '../offers/sender.ts';
import { editPoint } from '../offers/take-offer.ts';
import { Unbroken } from '../picture/unbroken.tsx';
import styles from './effects.module.css';

interface UnsentNoticeProps {
  readonly unsent: readonly Unsent[];
  /** The compact form, shown in place of the history's latest rows. */
  readonly isBrief?: boolean;
}

export function UnsentNotice({ unsent, isBrief = false }: UnsentNoticeProps) {
  const run = useSimulation();
  const named = useNames();
  const last = unsent.at(-1);
  const before = useSession((state) => last && formerTime(state, last));
  if (last === undefined) return null;
  const more = unsent.length > 1 ? ` ${strings.moreUnsent(unsent.length - 1)}` : '';
  return (
    <div className={styles.unsent} role="status" data-answer={isBrief || undefined} data-testid="unsent">
      <span className={isBrief ? styles.clamped : undefined}>
        <strong>
          <Unbroken text={isNotSent(requestLabel(run, last.request))} />
        </strong>{' '}
        <Unbroken text={named(String(last.reason)) + more} />
      </span>
      <Button onClick={() => send(last, before)}>
        {before === undefined ? strings.sendNow : strings.sendAt(timeText(before))}
      </Button>
    </div>
  );
}

/**
 * For a request whose condition is no longer met: the time at which it was due before the edit, from the undo history.
 */
function formerTime({ past, simulation }: Session, { request }: Unsent): TrueTime | undefined {
  if (plannedTimeOf(request) !== undefined) return undefined;
  const lines = past.flatMap(({ scenario }) => scenario.workload.filter((one) => isSameLine(one, request)));
  return lines.map(plannedTimeOf).findLast((at) => at !== undefined && at < simulation.scenario.duration);
}

function send({ entry, request }: Unsent, at: TrueTime | undefined): void {
  const point = editPoint(at);
  const offer = resendOffer(point, drawnRequest(session.getState().simulation, request));
  if (offer.obstacle !== undefined) return session.tell(offer.obstacle);
  editAt(point.at, (scenario) => offer.edit(removeRequest(entry)(scenario)), offer.label, { deselects: true });
  session.playFrom(at ?? session.getState().cursor);
}
