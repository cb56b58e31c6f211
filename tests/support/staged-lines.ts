/** Random lines with roles, conditions and kinds of message, from what a run really has. */
import { printOperation, printText } from '../../src/core/scenario/text/print.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { worldAt } from '../../src/core/sim/engine/simulation.ts';
import { isTransportStep } from '../../src/core/sim/network/transport/steps.ts';
import { roleWord } from '../../src/core/sim/staging/roles.ts';

export function stagedLine(run, pick): string {
  const { trace, scenario } = run;
  const pickAny = (list) => (list.length === 0 ? undefined : pick(list));
  const ids = Array.from({ length: trace.countAt(run.reached) }, (_, id) => id);
  const ofKinds = (...kinds) =>
    pickAny(ids.filter((id) => kinds.includes(trace.kind(id)) && !isTransportStep(trace, id)));
  const event = ofKinds('send', 'receive', 'step');
  const send = ofKinds('send');
  const at = Math.ceil(trace.at(event) / 1000);
  const process = pick(worldAt(run, at * 1000).processes.filter(({ client }) => !client));
  const role = roleWord(run.protocol.describe(process.snapshot).role);
  const selection = `${pick(['', '', '2nd '])}${trace.kind(event)} '${trace.word(event)}'`;
  const condition = pick([selection, selection, `${selection} on ${role}`, `${process.id}.role = ${role}`, '', '']);
  const who = pick([role, process.id, ...(condition ? ['it', 'it'] : [role, `${role}2`])]);
  const messages =
    send === undefined
      ? 'from S1'
      : `${pick(['', '', '2nd '])}'${trace.word(send)}' ${pick(['', '', `to ${who}`, `from ${who}`])}`;
  const length = pick(['', 'for=30ms', 'for=400ms', `ends="${selection}"`]);
  const request = pickAny(scenario.workload);
  const action = pick([
    ...['crash', 'crash', 'pause', 'isolate'].map((kind) => `${kind} ${who} ${length}`),
    `partition ${who}/rest ${length}`,
    pick([`wipe ${who}`, `restart down`, `cut ${who}->${role} ${length}`, `skew ${who} by=5ms`]),
    `drop ${messages} ${length}`,
    pick([`delay ${messages} by=20ms ${length}`, `duplicate ${messages} for=30ms`]),
    ...(request && condition ? [`${request.client} ${printOperation(request)}`] : []),
  ]);
  return condition ? `when "${condition}" ${action} ${pick(['', '', 'after=7ms'])}` : `@${at}ms ${action}`;
}

/** The run's scenario with so many more lines. It draws again where the scenario's model refuses one. */
export function withStagedLines(run, pick, count: number) {
  const { protocol } = run;
  let { scenario } = run;
  for (let added = 0, tries = 0; added < count; tries += 1) {
    const read = parseText(`${printText(scenario, protocol)}\n${stagedLine(run, pick)}`, () => protocol);
    if (!read.ok && tries > 100) throw new Error(read.error[0].message);
    if (!read.ok) continue;
    scenario = read.value;
    added += 1;
  }
  return scenario;
}
