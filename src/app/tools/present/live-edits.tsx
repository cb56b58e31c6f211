/** The buttons for the edits that a teacher makes most often: split the network, heal it, and send a request. */
import type { MouseEvent } from 'react';
import * as strings from '#strings/controls.ts';
import { cutsLinks, isInForce } from '../../../draw/scene/input/partitions.ts';
import controls from '../../../views/ui/controls.module.css';
import { anchorOf } from '../../../views/ui/on-screen.ts';
import { useHasHold, useScenario, useSession } from '../../document/session/session.ts';
import { openPopover } from '../../document/session/ui.ts';
import { healAll } from '../../player/offers/heal-all.ts';

export function LiveEdits() {
  const scenario = useScenario();
  const { processes, clients, faults } = scenario;
  const protocol = useSession(({ simulation }) => simulation.protocol);
  const isRecorded = useSession(({ recording }) => recording !== undefined);
  const isCut = useSession(({ cursor }) => faults.some((fault) => cutsLinks(fault) && isInForce(fault, cursor)));
  if (useHasHold() || isRecorded || processes.length + clients.length < 2) return null;
  const hasWrites = protocol.operations.includes('write');
  // A write to a chosen server adds its client.
  const choosesServer = hasWrites && (protocol.entryPoints?.('write', scenario).length ?? 0) > 1;
  return (
    <>
      <button type="button" className={controls.button} aria-haspopup="dialog" onClick={opens('split')}>
        {strings.split}
      </button>
      <button type="button" className={controls.button} aria-disabled={!isCut} onClick={isCut ? healAll : undefined}>
        {strings.healAll}
      </button>
      {(choosesServer || clients.length > 0) && (
        <button type="button" className={controls.button} aria-haspopup="dialog" onClick={opens('request')}>
          {hasWrites ? strings.write : strings.request}
        </button>
      )}
    </>
  );
}

function opens(kind: 'split' | 'request') {
  return ({ currentTarget }: MouseEvent) => openPopover({ kind }, anchorOf(currentTarget));
}
