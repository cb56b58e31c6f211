/** Why a changed setting has its effect on this run. */
import { count } from '../../../core/base/words.ts';
import { eventsOfKind, type FinishedRun, isOriginal, type SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { scenario, trace } = run;
  if (!isOriginal(scenario) || trace.streams) return undefined;
  const losses = eventsOfKind(trace, 'lost').filter((id) => trace.word(trace.cause(id)) === 'Data');
  const held = stepsIn('hold', trace).length;
  if (change.name === 'network.loss') {
    const lost = losses.filter((id) => trace.word(id) === 'loss').length;
    return lost > 0 && held > stepsIn('hold', before.trace).length
      ? `The network loses ${count(lost, 'data packet')}, and later packets of the same stream must wait for the retransmission.`
      : undefined;
  }
  if (change.name === 'slowResponse') {
    const slow = stepsIn('ready', trace).find(({ detail }) => detail.behind.length > 0)?.detail;
    return (
      slow &&
      `A pipeline answers in request order, so resource ${slow.resource} holds up ${count(slow.behind.length, 'finished response')}.`
    );
  }
  if (change.name !== 'version' || Object.keys(scenario.processOptions).length > 0) return undefined;
  if (change.now === 'http1') {
    const [connections = 0, resources = 0] = [
      Number(scenario.options.connections ?? options.connections.fallback),
      Number(scenario.options.resources ?? options.resources.fallback),
    ];
    return scenario.options.pipelining !== true && resources > connections
      ? `HTTP/1.1 carries one request at a time on each connection, so ${resources} resources must take turns on ${count(connections, 'connection')}.`
      : undefined;
  }
  if (losses.length > 0 && change.now === 'http3')
    return 'HTTP/3 orders each resource by itself, so a lost packet holds up only its own resource.';
  if (losses.length > 0 && held > 0)
    return `HTTP/2 puts all resources in one ordered stream, so a missing packet holds up later ones: ${held} in this run.`;
  return change.before !== 'http1' && held + stepsIn('hold', before.trace).length === 0
    ? 'No packet waits behind a missing one in this run, so separate streams gain nothing.'
    : undefined;
}
