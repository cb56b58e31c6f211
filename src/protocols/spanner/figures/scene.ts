/** Two groups of servers: who leads, who holds a lock, and who has a copy of the decision. */

import { isInCharge } from '../../raft/algorithm/embedded.ts';
import { uncommitted } from '../../raft/algorithm/record-log.ts';
import type { Card, Cell, RunSoFar, Scene, Trace, World } from '../../toolkit.ts';
import { cardsOf, clientCard, stateOf } from '../../toolkit.ts';
import { dollars, GROUPS } from '../algorithm/accounts.ts';
import { type LogRecord, outcomeOf, versionAt } from '../algorithm/ledger.ts';
import { idOf, stepsIn, type Transfer } from '../algorithm/messages.ts';
import type { Server } from '../algorithm/replica.ts';
import { phaseIn, server } from '../algorithm/server.ts';
import { isAbout, lostCommit } from '../story/history.ts';

const RECORDS: Readonly<Record<string, Cell>> = {
  prepare: { text: 'prepared', color: 'seeking' },
  commit: { text: 'commit', color: 'green' },
  abort: { text: 'abort', color: 'red' },
};

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const transfer = stepsIn('prepare', trace, { latest: 1 })[0]?.detail.transfer;
  return {
    layout: {
      rows: [
        ['A1', 'B1'],
        ['A2', 'A3', ...scenario.clients, 'B2', 'B3'],
      ],
    },
    groups: transfer ? [{ of: GROUPS[transfer.payer], label: `${transfer.payer}’s group`, tone: 'neutral' }] : [],
    cards: cardsOf(world, (process) => {
      const state = stateOf(server, process.snapshot);
      if (state !== undefined) return serverCard(state, transfer, world, trace);
      return clientCard(process, trace, (operation) => {
        const { args, answer } = operation ?? {};
        if (args?.amount) return [{ label: `${args.from} pays`, value: dollars(Number(args.amount)) }];
        return operation ? [{ label: 'total', value: answer ? dollars(Number(answer.result)) : '?' }] : [];
      });
    }),
  };
}

function serverCard(state: Server, transfer: Transfer | undefined, world: World, trace: Trace): Card {
  const { id, ledger, lock } = state;
  const cell = RECORDS[(transfer && recordOf(state, transfer)) ?? ''];
  const record = { label: 'transfer', cells: cell ? [cell] : [] };
  const isCoordinator = transfer?.payer === state.account;
  const role = isCoordinator ? 'coordinator' : 'leader';
  if (phaseIn(world, id) === undefined)
    return {
      tone: 'neutral',
      rows: [record],
      idle: true,
      note: isInCharge(state.member) ? `was the ${role}` : undefined,
    };
  const balance = dollars(versionAt(ledger, (lock?.timestamp ?? Infinity) - 1).balance);
  const lost = lostCommit(trace, state.account);
  const hasLost = lost !== undefined && transfer !== undefined && isAbout(transfer)(lost);
  return {
    role: id === GROUPS[state.account][0] ? role : `new ${role}`,
    tone: hasLost ? 'fault' : lock ? 'seeking' : 'leading',
    rows: [
      hasLost && !cell ? { label: 'transfer', cells: [{ text: 'no record', color: 'fault' }] } : record,
      {
        label: lock ? 'locked' : 'balance',
        cells: [{ text: balance, color: hasLost ? 'fault' : lock ? 'seeking' : 'grey' }],
      },
    ],
    note: !lock && cell && !isCoordinator ? 'unlocked' : undefined,
  };
}

/** The type of the server's last record about the transfer, whether or not it is known to be replicated. */
function recordOf({ ledger, member }: Server, transfer: Transfer): string | undefined {
  const outcome = outcomeOf(ledger, transfer);
  if (outcome !== undefined) return outcome === null ? 'abort' : 'commit';
  const records = uncommitted<LogRecord>(member).map(({ record }) => record);
  const last = records.findLast((record) => record.type !== 'lease' && idOf(record.transfer) === idOf(transfer));
  return last?.type ?? (ledger.prepared ? 'prepare' : undefined);
}
