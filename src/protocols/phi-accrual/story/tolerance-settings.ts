/** Why a changed setting has its effect on this run. */
import { lengthText, roundedLength } from '../../../core/base/words.ts';
import { type FinishedRun, isOriginal, type SettingChange, type Trace } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { name } = change;
  if (!isOriginal(run.scenario)) return undefined;
  if (name === 'network.delay') {
    const [spread, oldSpread] = [run, before].map(
      ({ scenario }) => scenario.network.delay[1] - scenario.network.delay[0],
    );
    if (spread === undefined || oldSpread === undefined || run.scenario.network.tail) return undefined;
    return spread === oldSpread
      ? 'φ judges the gaps between heartbeats, and a delay that changes for all alike leaves the gaps as they are.'
      : `φ judges the gaps between heartbeats, so the spread of the delay matters: ${lengthText(spread)} instead of ${lengthText(oldSpread)}.`;
  }
  if (name !== 'threshold' && name !== 'model') return undefined;
  const oldSilences = silencesIn(before.trace);
  const silences = [...silencesIn(run.trace)];
  const [key = '', silence] = silences.findLast(([one]) => oldSilences.has(one)) ?? [];
  const old = oldSilences.get(key);
  if (silence === undefined || old === undefined || silence === old) return undefined;
  const after = `after ${roundedLength(silence)} without a heartbeat, instead of ${roundedLength(old)}`;
  if (name === 'model' && change.now === 'exponential')
    return `This model ignores how regular the heartbeats are, so φ reaches the threshold ${after}.`;
  if (name === 'model' && change.before === 'exponential')
    return `This model also learns how regular the heartbeats are, so φ reaches the threshold ${after}.`;
  return `φ grows with any silence, crash or not. Here it reaches the threshold ${after}.`;
}

/** How long each silence has lasted when it causes a suspicion, by the two nodes and its beginning. */
function silencesIn(trace: Trace): ReadonlyMap<string, number> {
  const suspicions = new Set(stepsIn('suspect', trace).map(({ id }) => id));
  return new Map(
    stepsIn('phi', trace)
      .filter(({ id }) => suspicions.has(id + 1))
      .map(({ at, process, detail }) => [`${process} ${detail.process} ${at - detail.elapsed}`, detail.elapsed]),
  );
}
