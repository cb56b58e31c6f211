/** The buttons that split the network and heal it. A split may replace another, so both are always there. */
import type { MouseEvent } from 'react';
import * as strings from '#strings/controls.ts';
import { cutsLinks, isInForce } from '../../../draw/scene/input/partitions.ts';
import { anchorOf } from '../../../views/ui/on-screen.ts';
import { Button } from '../../base/controls/button.tsx';
import { useHasHold, useScenario, useSession, useWithPlayhead } from '../../document/session/session.ts';
import { openPopover } from '../../document/session/ui.ts';
import { healAll } from '../../player/offers/heal-all.ts';

export function NetworkButtons() {
  const { processes, clients, faults } = useScenario();
  const isRecorded = useSession(({ recording }) => recording !== undefined);
  const isCut = useWithPlayhead(({ cursor }) => faults.some((fault) => cutsLinks(fault) && isInForce(fault, cursor)));
  if (useHasHold() || isRecorded || processes.length + clients.length < 2) return null;
  return (
    <>
      <Button aria-haspopup="dialog" onClick={openSplit}>
        {strings.split}
      </Button>
      <Button aria-disabled={!isCut} onClick={isCut ? healAll : undefined}>
        {strings.healAll}
      </Button>
    </>
  );
}

function openSplit({ currentTarget }: MouseEvent): void {
  openPopover({ kind: 'split' }, anchorOf(currentTarget));
}
