/** The slider of a skew or a drift that is already on the track. */

import * as strings from '#strings/popover.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { boundedFrom } from '../../../core/scenario/validate/check-model.ts';
import { toUnresolvedLine, writtenOf } from '../../../core/sim/staging/written.ts';
import { changeFault } from '../../../store/edits.ts';
import { session, useSession } from '../../document/session/session.ts';
import { titleOf } from '../offers/fault-title.ts';
import { DriftRow, SkewRow } from './clock-rows.tsx';

export function ClockAmount({ index, fault }: { readonly index: number; readonly fault: Fault }) {
  const before = useSession(({ simulation }) => simulation);
  const old = before.scenario.faults[index];
  const isBounded = fault.at >= boundedFrom(before.scenario.model);
  const maxJumpMs = before.scenario.network.delay[1] / 1000;
  const change = (amount: { readonly by: number } | { readonly ppm: number }, settled: boolean) => {
    const { line, condition } = writtenOf(fault);
    const next = toUnresolvedLine({ line: { ...line, ...amount }, condition }, before.scenario);
    session.edit(changeFault(index, next), strings.changeFault(titleOf(before, next)), {
      settled,
      deselects: 'process',
    });
  };
  if (fault.kind === 'drift')
    return (
      <DriftRow
        process={fault.process}
        ppm={fault.ppm}
        isBounded={isBounded}
        onChange={(ppm, settled) => change({ ppm }, settled)}
      />
    );
  if (fault.kind !== 'skew' || old?.kind !== 'skew') return null;
  return (
    <SkewRow
      process={fault.process}
      skew={fault.by / 1000}
      settledSkew={old.by / 1000}
      bounds={isBounded ? { min: -maxJumpMs, max: maxJumpMs } : undefined}
      onChange={(ms, settled) => change({ by: Math.round(ms * 1000) }, settled)}
    />
  );
}
