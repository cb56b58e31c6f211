/** Whatever the controls of the page can do to a scenario, with values as odd as hands can make them. */

import * as fc from 'fast-check';
import type { Fault, OptionValue, Request, Scenario } from '../../src/core/model/scenario.ts';
import type { OptionDefinition } from '../../src/core/sim/protocol/options.ts';
import type { ProtocolDefinition } from '../../src/core/sim/protocol.ts';
import { setCast } from '../../src/store/cast-edits.ts';
import * as edits from '../../src/store/edits.ts';
import { setOption, setProcessOption, toggleFlaw } from '../../src/store/option-edits.ts';
import * as settings from '../../src/store/setting-edits.ts';
import { oddNumber, oddText } from './odd-values.ts';

const MS = 1_000;
const PPM = 500_000;

/** One edit of the scenario that it is applied to; `pick` chooses among what that scenario has. */
export function controlArbitrary(protocol: ProtocolDefinition, first: Scenario): fc.Arbitrary<edits.Edit> {
  const time = oddNumber(first.duration);
  const fault = faultArbitrary(first, time);
  const oneFault = (change: (index: number, faults: readonly Fault[]) => edits.Edit) =>
    fc.nat().map((pick): edits.Edit => {
      return (scenario) =>
        scenario.faults.length === 0 ? scenario : change(pick % scenario.faults.length, scenario.faults)(scenario);
    });
  const others: fc.Arbitrary<edits.Edit>[] = [
    fault.map(edits.addFault),
    fault.chain((next) => oneFault((index) => edits.changeFault(index, next))),
    // A clip is dragged: fractions of a µs.
    time.chain((by) => oneFault((index, faults) => edits.changeFault(index, moved(faults[index] as Fault, by)))),
    oneFault(edits.removeFault),
    requestArbitrary(first, time).map(settings.addRequest),
    oddNumber(1_000).map(edits.setSeed),
    oddText.map(edits.setTitle),
    oddText.map((notes) => (scenario) => ({ ...scenario, notes })),
    fc.constantFrom('datagram', 'reliable', 'authenticated').map((transport) => settings.setNetwork({ transport })),
    fc.constantFrom('synchronous' as const, 'asynchronous' as const).map((timing) => edits.setModel({ timing })),
    time.map((gst) => edits.setModel({ gst })),
    fc.constant(settings.withoutGst()),
    fc
      .tuple(oddNumber(5 * MS), oddNumber(20 * MS), oddNumber(0.2))
      .map(([low, high, loss]) => settings.setNetwork({ delay: [low, high], loss, duplicate: loss / 3 })),
    time.map(settings.setDuration),
    fc
      .integer({ min: 0, max: 18 })
      .map((count) => setCast({ ...first, processes: first.processes.slice(0, count) }, protocol)),
  ];
  if (protocol.flaws.length > 0) others.push(fc.constantFrom(...protocol.flaws).map(({ id }) => toggleFlaw(id)));
  if (protocol.options.length > 0) {
    const option = fc
      .constantFrom(...protocol.options)
      .chain((definition) => optionArbitrary(definition).map((value) => ({ definition, value })));
    others.push(
      option.map(({ definition, value }) => setOption(definition.id, value, definition.fallback)),
      fc
        .tuple(option, fc.constantFrom(...first.processes))
        .map(([{ definition, value }, process]) =>
          setProcessOption(process, definition.id, value, definition.fallback),
        ),
    );
  }
  return fc.oneof(...others);
}

function optionArbitrary({ kind, fallback }: OptionDefinition): fc.Arbitrary<OptionValue> {
  switch (kind) {
    case 'duration':
    case 'integer':
    case 'number':
      return oddNumber(Number(fallback));
    case 'durations':
    case 'numbers':
      return fc.tuple(oddNumber(fallback[0]), oddNumber(fallback[1]));
    case 'boolean':
      return fc.boolean();
    case 'choice':
    case 'text':
      return oddText;
  }
}

function faultArbitrary({ processes, clients }: Scenario, time: fc.Arbitrary<number>): fc.Arbitrary<Fault> {
  const process = fc.constantFrom(...processes, ...clients);
  const span = fc.tuple(time, time).map(([at, length]) => ({ at, until: at + length }));
  const [a = 'S1', b = a] = processes;
  return fc.oneof(
    fc.tuple(span, process).map(([times, who]): Fault => ({ kind: 'pause', ...times, process: who })),
    fc.tuple(span, process).map(([times, who]): Fault => ({ kind: 'crash', ...times, process: who })),
    fc.tuple(span, oddNumber(PPM), process).map(([times, ppm, who]): Fault => {
      return { kind: 'drift', ...times, process: who, ppm };
    }),
    fc.tuple(time, oddNumber(100 * MS), process).map(([at, by, who]): Fault => {
      return { kind: 'skew', at, process: who, by };
    }),
    fc.tuple(time, oddNumber(100 * MS)).map(([at, by]): Fault => ({ kind: 'delay', at, message: `${a}-${b}.1`, by })),
    fc.tuple(span, oddNumber(0.3), oddNumber(MS)).map(([times, loss, low]): Fault => {
      return { kind: 'degrade', ...times, from: a, to: '*', bothWays: true, loss, delay: [low, 2 * low] };
    }),
    fc.tuple(time, process, oddText).map(([at, who, timer]): Fault => ({ kind: 'trigger', at, process: who, timer })),
  );
}

function requestArbitrary({ clients }: Scenario, time: fc.Arbitrary<number>): fc.Arbitrary<Request> {
  const when = fc.oneof(
    time.map((at) => ({ at })),
    fc.tuple(time, time, time).map(([from, length, every]) => ({ from, until: from + length, every })),
  );
  return fc
    .record({
      client: fc.constantFrom('C1', ...clients),
      op: fc.constantFrom('read', 'write'),
      key: oddText,
      value: oddText,
      when,
    })
    .map(({ client, op, key, value, when: times }): Request => {
      return op === 'read' ? { client, op, key, when: times } : { client, op: 'write', key, value, when: times };
    });
}

function moved(fault: Fault, by: number): Fault {
  const until = 'until' in fault && fault.until !== undefined ? { until: fault.until + by } : {};
  return { ...fault, at: fault.at + by, ...until } as Fault; // the same kind at another time
}
