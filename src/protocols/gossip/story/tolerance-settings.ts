/** Why a changed setting has its effect on this run. */
import { count } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';

export function ofSetting(change: SettingChange, run: FinishedRun): string | undefined {
  const { name } = change;
  const { scenario, trace } = run;
  const learned = stepsIn('learn', trace);
  if (!['mode', 'fanout', 'processes'].includes(name) || learned.length === 0) return undefined;
  const mode = scenario.options.mode ?? options.mode.fallback;
  const pushed = learned.filter(({ detail }) => detail.by === 'push').length;
  const nodes = scenario.processes.length;
  const fanout = Math.min(Number(scenario.options.fanout ?? options.fanout.fallback), nodes - 1);
  if (name === 'fanout' && Number(change.before) >= nodes - 1 && fanout === nodes - 1) return undefined;
  if (name === 'mode' && mode === 'push-pull')
    return `Now every node calls, whether or not it knows the rumor: it arrives ${count(pushed, 'time')} by push and ${count(learned.length - pushed, 'time')} by pull.`;
  if (name === 'mode')
    return mode === 'push'
      ? 'Only nodes that know the rumor call, so the last nodes must wait until one of them happens to pick them.'
      : 'Only nodes without the rumor call. Few calls find it at first, but the more nodes know it, the more succeed.';
  if (mode !== 'push')
    return name === 'fanout'
      ? `A node without the rumor now asks ${count(fanout, 'node')} in each round, and needs only one that knows it.`
      : undefined;
  if (scenario.faults.some(({ kind }) => kind === 'trigger' || kind === 'drift')) return undefined;
  if (name === 'fanout')
    return `Each node that knows the rumor now tells ${count(fanout, 'node')} a round, so their number can grow by a factor of up to ${fanout + 1}.`;
  if (Number(scenario.options.stopAfter ?? 0) > 0) return undefined;
  let rounds = 0;
  for (let informed = 1; informed < nodes; informed *= fanout + 1) rounds += 1;
  return `Each node that knows the rumor tells ${count(fanout, 'node')} a round, so ${nodes} nodes need at least ${count(rounds, 'round')}.`;
}
