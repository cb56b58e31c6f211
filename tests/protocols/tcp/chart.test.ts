import { expect, it } from 'vitest';
import { statechartOf } from '../../../src/core/sim/statechart/statechart.ts';
import { STATES, type StateName } from '../../../src/protocols/tcp/algorithm/state.ts';
import { tcpConnection } from '../../../src/protocols/tcp/index.ts';

it('the chart has the ways of RFC 9293, figure 5, and those of RST and of the last try', () => {
  const { states, transitions } = statechartOf(tcpConnection.machines.process);
  const nameOf = (id: string) => STATES[states.find((state) => state.id === id)?.name as StateName];
  const isAbort = (actions: readonly string[]) => actions.some((action) => action.startsWith('abort'));
  const ways = transitions.flatMap(({ from, to, actions }) =>
    to === undefined || to === from || isAbort(actions) ? [] : [`${nameOf(from)} ${nameOf(to)}`],
  );
  expect(ways.sort()).toEqual(
    [
      'CLOSED LISTEN',
      'CLOSED SYN-SENT',
      'LISTEN SYN-RECEIVED',
      'SYN-SENT SYN-RECEIVED',
      'SYN-SENT ESTABLISHED',
      'SYN-RECEIVED ESTABLISHED',
      'ESTABLISHED FIN-WAIT-1',
      'ESTABLISHED CLOSE-WAIT',
      'FIN-WAIT-1 FIN-WAIT-2',
      'FIN-WAIT-1 CLOSING',
      'FIN-WAIT-2 TIME-WAIT',
      'CLOSING TIME-WAIT',
      'CLOSE-WAIT LAST-ACK',
      'LAST-ACK CLOSED',
      'TIME-WAIT CLOSED',
    ].sort(),
  );
  const ends = transitions.filter(({ actions }) => isAbort(actions)).map(({ to }) => nameOf(to ?? ''));
  expect(new Set(ends)).toEqual(new Set(['CLOSED', 'LISTEN']));
});
