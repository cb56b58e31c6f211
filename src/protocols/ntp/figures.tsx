/** Two drawings: the last exchange with its arithmetic, and the clocks with what their processes believe. */

import { inMs } from '../../base/words.ts';
import type { FoundStep, ProcessId, ProcessState, Trace, World } from '../../sim/define.ts';
import { stateOf } from '../../sim/define.ts';
import { amount, type Certainty, type ClockMark } from '../../views/clocks/clock-track.ts';
import { type ClockDescription, Clocks, type ClockView } from '../../views/clocks/clocks.tsx';
import { courseOf, pointAt } from '../../views/clocks/course.ts';
import { Empty, type FigureProps, type Figures, Panel } from '../../views/figure/parts.ts';
import { agreementOf } from './agreement.ts';
import { AgreementFigure } from './agreement-figure.tsx';
import { ExchangeFigure } from './exchange-figure.tsx';
import { type ExchangeReading, latestClient, latestRequest, readExchange, type Timestamp } from './exchange-reading.ts';
import { ntpProcess } from './machine.ts';
import { type Correction, stepsIn } from './messages.ts';
import type { NtpOptions } from './options.ts';
import { isServer } from './state.ts';

export function NtpExchange({ world, trace, selection }: FigureProps) {
  const selected = selection?.kind === 'process' ? clientOf(world, selection.process) : undefined;
  const client = selected ?? clientOf(world, latestClient(trace, world.events));
  const request = client && latestRequest(trace, world.events, client.id);
  if (client === undefined || request === undefined) return <Empty>No client has asked for the time yet.</Empty>;
  const { state, id, asking } = client;
  // What must be added to the client's clock for true time, as it was when it asked.
  const truth = trace.at(request) - trace.clock(request);
  if (state.servers.length > 1) {
    const settled = state.flaws.includes('trust-first-server')
      ? state.last
      : agreementOf(state.exchanges, state.servers.length);
    const agreement = asking ? null : settled;
    return (
      <Panel label={`What the servers answered ${id}`} least={HEIGHT}>
        {(size) => <AgreementFigure client={id} {...state} {...{ agreement, truth, size }} />}
      </Panel>
    );
  }
  const reading = readExchange(trace, request);
  const clockOf = (process: ProcessId) => world.processes.find((one) => one.id === process)?.clock.reading ?? 0;
  const clocks = { client: clockOf(reading.client), server: clockOf(reading.server) };
  const end = reading.timestamps[3];
  return (
    <Panel label={inWords(reading)} least={HEIGHT} usual={{ width: 660, height: 330 }}>
      {(size) => (
        <ExchangeFigure
          {...{ reading, clocks, size }}
          events={world.events}
          now={world.at}
          believed={state.exchanges[0]?.offset}
          truth={end === undefined ? truth : aheadAt(trace, reading.server, end)}
        />
      )}
    </Panel>
  );
}

/** Below this height the drawings scroll, px. */
const HEIGHT = 210;

function clientOf({ processes }: World, id: ProcessId | undefined) {
  const process = processes.find((one) => one.id === id);
  const state = process === undefined ? undefined : stateOf(ntpProcess, process.snapshot);
  if (process === undefined || state === undefined || isServer(state)) return undefined;
  return { id: process.id, state, asking: process.snapshot.value === 'waiting' };
}

/** By how much the server truly was ahead at T4, before the correction that may follow at once. */
function aheadAt(trace: Trace, server: ProcessId, { at, reading }: Timestamp): number {
  return pointAt(courseOf(trace, server, at, at), at).error - (reading - at);
}

function inWords({ client, server, timestamps }: ExchangeReading): string {
  const taken = timestamps.map(({ reading }, place) => `T${place + 1} ${inMs(reading)}`);
  return `${client} asks ${server} for the time: ${taken.join(', ')}`;
}

export function NtpClocks(props: FigureProps) {
  return <Clocks {...props} describe={ofClock} />;
}

type Adjustment = FoundStep<Correction>;

function ofClock({ id, snapshot }: ProcessState, { trace, world, since }: ClockView): ClockDescription {
  const state = stateOf(ntpProcess, snapshot);
  if (state === undefined || isServer(state)) return {};
  const adjustments = stepsIn('adjust', trace, { events: world.events, process: id, since });
  const marks = adjustments.map(({ at, detail: { by, mode } }): ClockMark => {
    const title =
      by === 0
        ? `${id} finds its clock right.`
        : `${id} ${mode}s its clock by ${amount(Math.abs(by))} ${by > 0 ? 'forward' : 'back'}.`;
    return { at, kind: 'corrected', title };
  });
  return { certainty: certaintyOf(adjustments, world.at, state.options), marks };
}

/**
 * After a correction: half the width of what was agreed on, what is still to be slewed, and drift since.
 * At each correction there are two points, before and after.
 */
function certaintyOf(
  adjustments: readonly Adjustment[],
  now: number,
  { slewRate, tolerance }: NtpOptions,
): readonly Certainty[] {
  const drifted = (elapsed: number) => (elapsed * tolerance) / 1_000_000;
  return adjustments.flatMap(({ at, detail: { by, mode, half } }, index) => {
    const end = adjustments[index + 1]?.at ?? now;
    const rest = mode === 'slew' ? Math.abs(by) : 0;
    const slewed = Math.min(end, at + (rest * 1_000_000) / slewRate);
    const left = (when: number) => Math.max(0, rest - ((when - at) * slewRate) / 1_000_000);
    const point = (when: number): Certainty => ({ at: when, half: half + left(when) + drifted(when - at) });
    return [point(at), ...(slewed > at && slewed < end ? [point(slewed)] : []), point(end)];
  });
}

export const figures: Figures = {
  exchange: NtpExchange,
  clocks: NtpClocks,
};
