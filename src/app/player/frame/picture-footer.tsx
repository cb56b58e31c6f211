/** The picture's controls in the strip: the choice of the view, the history's latest rows or else a hint, and *Split*. */

import type { ReactNode } from 'react';
import * as strings from '#strings/controls.ts';
import { boundedFrom } from '../../../core/scenario/validate/check-model.ts';
import { cutsLinks, isInForce } from '../../../draw/scene/input/partitions.ts';
import { anchorOf } from '../../../views/ui/on-screen.ts';
import { useMediaQuery } from '../../base/browser/use-media-query.ts';
import { Button } from '../../base/controls/button.tsx';
import { useHasHold, useSession, useWithPlayhead } from '../../document/session/session.ts';
import { openPopover, useUi } from '../../document/session/ui.ts';
import { whenLoaded } from '../../document/session/when-loaded.ts';
import { RowsAfterEdit } from '../history/after-first-edit.tsx';
import styles from './player.module.css';

interface PictureFooterProps {
  /** No column has the history. */
  readonly hasAnswer: boolean;
  /** The picture shows the run's processes. */
  readonly isPressable: boolean;
  /** A timeline is in view. */
  readonly canCompare: boolean;
  readonly hasButtons: boolean;
  /** Shown instead of the usual hint. */
  readonly hint: ReactNode;
  readonly children: ReactNode;
}

export function PictureFooter({ hasAnswer, isPressable, canCompare, hasButtons, hint, children }: PictureFooterProps) {
  const isRecorded = useSession(({ recording }) => recording !== undefined);
  // A run that is played by hand has its own instructions.
  const isFree = !useHasHold() && !isRecorded;
  return (
    <div className={styles.footer} data-footer>
      <div className={styles.tools}>{children}</div>
      {hasAnswer && isFree && <RowsAfterEdit />}
      {isFree && isPressable && <p>{hint || (canCompare ? <CompareHint /> : <PressHint />)}</p>}
      {isFree && isPressable && hasButtons && <NetworkButton />}
    </div>
  );
}

function PressHint() {
  const mayPartition = useWithPlayhead(({ simulation, cursor }) => cursor < boundedFrom(simulation.scenario.model));
  return (
    <>
      <span className={styles.withLinks}>{strings.howToPress}</span>
      <span className={styles.withoutLinks}>{strings.howToPressWithoutLinks}</span>{' '}
      {mayPartition && <span className={styles.sliceHint}>{strings.howToPartition}</span>}
    </>
  );
}

/** One button splits and heals, so that it keeps the focus. */
function NetworkButton() {
  const hasLinks = useSession(({ simulation }) => simulation.trace.lanes.length > 1);
  const isCut = useWithPlayhead(({ simulation, cursor }) =>
    simulation.scenario.faults.some((fault) => cutsLinks(fault) && isInForce(fault, cursor)),
  );
  if (!hasLinks) return null;
  return (
    <Button
      className={styles.network}
      aria-haspopup={isCut ? undefined : 'dialog'}
      onClick={({ currentTarget }) => {
        if (isCut) whenLoaded(import('../offers/heal-all.ts'), ({ healAll }) => healAll());
        else openPopover({ kind: 'split' }, anchorOf(currentTarget));
      }}
    >
      {isCut ? strings.healAll : strings.split}
    </Button>
  );
}

function CompareHint() {
  const own = useSession(({ simulation }) => simulation.protocol.logicalClock);
  const hasStamps = useUi(({ clocks = own }) => clocks !== undefined && clocks !== 'none');
  const isTouch = useMediaQuery('(pointer: coarse)');
  if (hasStamps) return strings.howToCompareStamps;
  return isTouch ? strings.howToCompareByTouch : strings.howToCompare;
}
