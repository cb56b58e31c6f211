import { count } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

interface Handover {
  /** The server that joins or leaves. */
  readonly server: string;
  readonly from: number;
  readonly to: number;
  /** The servers that give keys to it, or take keys from it. */
  readonly partners: number;
  /** The keys that move between other servers. */
  readonly needless: number;
}

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name !== 'placement' && change.name !== 'virtualNodes') return undefined;
  if (stepsIn('change', run.trace).length === 0)
    return 'No server joins or leaves, so this only decides where each key is stored, and no key moves.';
  const handover = firstHandover(run);
  if (handover === undefined) return undefined;
  const { server, from, to, partners, needless } = handover;
  if (change.now === 'mod')
    return needless > 0
      ? `When n goes from ${from} to ${to}, most hashes get another remainder, so keys also move between servers that stay.`
      : undefined;
  if (change.now === 'ring')
    return `On the ring, only the keys just before a position of ${server} change their owner, and all others stay.`;
  const former = firstHandover(before)?.partners;
  if (former === undefined || run.scenario.options.placement === 'mod' || run.scenario.flaws.length > 0)
    return undefined;
  const arcs = `With ${count(Number(change.now), 'position')}, ${server} has ${change.now === 1 ? 'one arc' : 'as many arcs'} of the ring`;
  const moves = to > from ? 'its keys come from' : 'its keys go to';
  return partners === 0 || partners === former
    ? `${arcs}, and only the keys that hash there move.`
    : `${arcs}, and ${moves} ${count(partners, 'server')} instead of ${former}.`;
}

function firstHandover({ trace }: FinishedRun): Handover | undefined {
  const [begin] = stepsIn('change', trace);
  const [end] = stepsIn('changed', trace);
  if (begin === undefined || end === undefined) return undefined;
  const { before, after } = begin.detail;
  const server = after.find((id) => !before.includes(id)) ?? before.find((id) => !after.includes(id)) ?? '';
  const moves = stepsIn('take', trace)
    .filter(({ id, detail }) => id < end.id && detail.keys.length > 0)
    .map(({ process, detail }) => ({ ends: [process, detail.from], keys: detail.keys }));
  const ends = moves.filter((move) => move.ends.includes(server)).flatMap((move) => move.ends);
  return {
    server,
    from: before.length,
    to: after.length,
    partners: new Set(ends.filter((id) => id !== server)).size,
    needless: moves.flatMap((move) => (move.ends.includes(server) ? [] : move.keys)).length,
  };
}
