/** Whether the replicas agree at the end, and which accepted writes were lost. */
import type { EndedRun, OutcomeTelling, World } from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { survivorsDo } from '../../common/replication.ts';
import { lastStep } from '../algorithm/messages.ts';
import { hybridStamp, lamportStamp, laterWins, onReceive } from '../algorithm/replica.ts';
import { heldWrites, lostWrites } from './stamps.ts';
import { contentOf, named, survivingStates, survivorsAgree } from './work.ts';

export function outcome(world: World, { scenario, trace, verdicts }: EndedRun): OutcomeTelling | undefined {
  const isBroken = (id: string) => verdicts.some(({ claim, holds }) => claim === id && holds === false);
  if (isBroken('converges')) return undefined;
  if (lastStep('accept', trace) === undefined) return { text: 'No write has reached a replica.', result: 'open' };
  const lost = lostWrites(world, trace);
  const states = survivingStates(world);
  const [kept] = states.map(contentOf);
  const agree = kept !== undefined && survivorsAgree(world);
  const differ = kept ? 'The replicas still differ' : 'Every replica is down';
  const ending = agree ? `${survivorsDo(world, 'has', 'agree on')} ${named(kept, 'key') || 'an empty store'}` : differ;
  const phrases = agree ? { settled: ending } : {};
  if (lost.length === 0)
    return { text: `${ending}. No write was lost${agree ? '' : ' so far'}.`, result: agree ? 'fine' : 'open', phrases };
  const held = heldWrites(states);
  const [was, is] = lost.length === 1 ? ['was', 'is'] : ['were', 'are'];
  const fate = lost.some(({ write }) => held.has(write)) ? 'discarded by a replica' : `${is} lost`;
  const fault = `${named(lost, 'write')} ${was} accepted and ${fate}`;
  const why = isBroken('later-survives')
    ? ' The clocks gave a later write the lower timestamp.'
    : ' Last write wins allows that for concurrent writes.';
  return {
    text: `${ending}. ${fault}.${hasWipe(scenario.faults) ? '' : why}`,
    assumes: isBroken('later-survives') ? [laterWins, onReceive, lamportStamp, hybridStamp] : [laterWins],
    plain: `${ending}. ${fault}.`,
    result: 'harm',
    phrases: { ...phrases, fault },
  };
}
