/** The transaction under way: who has voted what, what is on disk, and who waits for the coordinator to decide. */

import { inMs } from '../../base/words.ts';
import { toneClass } from '../../marks/tone.ts';
import { type Flight, type ProcessId, type ProcessState, stateOf, type Tone, type World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import type { Box, FigureProps, Figures, Point } from '../../views/figure/parts.ts';
import { Label, MessageMark, Name, Note, Panel, Tile, useScan } from '../../views/figure/parts.ts';
import { coordinator, coordinatorStorage } from './coordinator.ts';
import { messageOf } from './messages.ts';
import { isCoordinator } from './options.ts';
import { participant, participantStorage } from './participant.ts';
import { participantsOf } from './tell.ts';
import { scanTransactions, scanWaiting, type Transaction } from './transactions.ts';

const HEAD = 30;
const NAMES = 46;
/** Width of an earlier transaction, of a vote and of the coordinator, px. */
const EARLIER = 58;
const VOTE = 68;
const COORDINATOR = { wide: 150, narrow: 88 };
/** From this width on there is room for words and for earlier transactions. */
const WIDE = 520;
const BAR = 30;
const ENDED = { commit: 'committed', abort: 'aborted' };

export function Transactions({ world, trace }: FigureProps) {
  const all = useScan(trace, world.events, scanTransactions);
  const participants = participantsOf(world);
  const manager = world.processes.find(({ id }) => isCoordinator(id));
  const now = all.at(-1);
  const waiting = useScan(trace, world.events, scanWaiting);
  const doubtful = participants.filter((one) => now !== undefined && isInDoubt(one, now));
  return (
    <Panel label={describe(now, doubtful, manager)} least={40 * participants.length + HEAD}>
      {({ width, height }) => {
        const wide = width >= WIDE;
        const row = Math.min(112, (height - HEAD - 8) / participants.length);
        const earlier = wide ? all.slice(-1 - Math.floor((width - WIDE) / EARLIER), -1) : [];
        const first = NAMES + earlier.length * EARLIER;
        const right = width - (wide ? COORDINATOR.wide : COORDINATOR.narrow) - 12;
        const lane = { from: first + VOTE + 10, to: right };
        const middle = (place: number) => HEAD + row * (place + 0.5);
        return (
          <>
            {earlier.map((one, place) => (
              <Past key={one.txn} transaction={one} x={NAMES + place * EARLIER} middle={middle} of={participants} />
            ))}
            <Name x={first + 4} y={20} mono>
              {now === undefined ? 'No transaction yet' : wide ? `Transaction ${now.txn}: ${now.write}` : now.write}
            </Name>
            {participants.map((one, place) => (
              <Row key={one.id} one={one} now={now} world={world} y={middle(place)} first={first} lane={lane} />
            ))}
            {manager !== undefined && (
              <Manager
                one={manager}
                now={now}
                clients={waiting}
                box={{ x: right, y: HEAD + 4, width: width - right - 12, height: row * participants.length - 8 }}
              />
            )}
            <Messages world={world} now={now} lane={lane} of={participants} middle={middle} />
          </>
        );
      }}
    </Panel>
  );
}

/** What its disk will say after a crash is what counts while it is down. */
function isInDoubt({ snapshot, status }: ProcessState, { txn }: Transaction): boolean {
  const state = stateOf(participant, snapshot);
  if (state === undefined) return false;
  return (status === 'crashed' ? participantStorage(state) : state).prepared?.txn === txn;
}

interface RowProps {
  readonly one: ProcessState;
  readonly now: Transaction | undefined;
  readonly world: World;
  readonly y: number;
  readonly first: number;
  readonly lane: { readonly from: number; readonly to: number };
}

function Row({ one, now, world, y, first, lane }: RowProps) {
  const down = one.status === 'crashed';
  const vote = now?.votes.get(one.id);
  const outcome = now?.decisions.get(one.id);
  const doubt = now !== undefined && isInDoubt(one, now);
  const bar = { x: lane.from, y: y - BAR / 2, height: BAR };
  const isLatest = now?.latest === one.id;
  const length = lane.to - lane.from;
  const isBusy = world.flights.some(({ from, to }) => [from, to].includes(one.id) && [from, to].some(isCoordinator));
  return (
    <g>
      <Name x={12} y={y + 5} isDown={down}>
        {one.id}
      </Name>
      <line x1={lane.from} x2={lane.to} y1={y} y2={y} className={marks.rule} />
      {vote !== undefined && (
        <g className={toneClass(vote.yes ? 'seeking' : 'neutral')}>
          <Tile {...bar} x={first} width={VOTE} look={marks.toneSoft} isLatest={isLatest && outcome === undefined} />
          {(doubt || outcome !== undefined) && <Disk x={first + 14} y={y} />}
          <Label x={first + VOTE / 2 + 8} y={y + 5} ink="tone" anchor="middle">
            {vote.yes ? 'yes' : 'no'}
          </Label>
        </g>
      )}
      {doubt && vote !== undefined && outcome === undefined && (
        <g className={toneClass('seeking')}>
          <rect {...bar} width={length} className={marks.toneSoft} />
          {!isBusy && (
            <Label x={lane.from + 12} y={y + 5} ink="tone">
              {length > 260 ? 'in doubt for ' : ''}
              {inMs(world.at - vote.at, 0)}
            </Label>
          )}
          {!isBusy && length > 330 && (
            <Label x={lane.to - 14} y={y + 5} ink="tone" anchor="end">
              {now?.write.split('=')[0]} locked
            </Label>
          )}
        </g>
      )}
      {outcome !== undefined && (
        <g className={toneClass(outcome === 'commit' ? 'leading' : 'neutral')}>
          <Tile
            {...bar}
            width={Math.min(length - 14, 150)}
            look={marks.tone}
            words={ENDED[outcome]}
            isLatest={isLatest}
          />
        </g>
      )}
    </g>
  );
}

interface ManagerProps {
  readonly one: ProcessState;
  readonly now: Transaction | undefined;
  readonly clients: readonly ProcessId[];
  readonly box: Box;
}

function Manager({ one, now, clients, box }: ManagerProps) {
  const state = stateOf(coordinator, one.snapshot);
  const down = one.status === 'crashed';
  const outcome = now?.decisions.get(one.id);
  const middle = box.x + box.width / 2;
  const centre = box.y + box.height / 2;
  const kept = state === undefined ? [] : (down ? coordinatorStorage(state) : state).unconfirmed;
  const collecting = !down && state?.current != null;
  const tone = outcome === 'commit' ? 'leading' : collecting ? 'seeking' : 'neutral';
  return (
    <g className={toneClass(tone)}>
      <rect {...box} rx={12} className={down ? marks.crashed : marks.toneSoft} />
      <Label x={middle} y={centre - 22} size={20} anchor="middle">
        {one.id}
      </Label>
      <Name x={middle} y={centre + 6} anchor="middle" ink={down ? 'fault' : 'tone'}>
        {down
          ? 'down'
          : (outcome ?? (collecting ? `${state?.yes.length} of ${state?.participants.length} yes` : 'idle'))}
      </Name>
      {kept.length > 0 && (
        <>
          <Disk x={middle - 40} y={centre + 28} />
          <Label x={middle + 8} y={centre + 33} size={13} anchor="middle">
            commit {kept.map(({ txn }) => txn).join(' ')}
          </Label>
        </>
      )}
      {clients.length > 0 && box.height > 150 && (
        <Label x={middle} y={box.y + box.height - 12} size={13} anchor="middle">
          {clients.length === 1
            ? `${clients[0]} waits`
            : `${clients.length}${box.width > COORDINATOR.narrow ? ' clients' : ''} wait`}
        </Label>
      )}
    </g>
  );
}

/** A cylinder: this is on stable storage. */
function Disk({ x, y }: Point) {
  return (
    <path
      transform={`translate(${x} ${y})`}
      d="M-6,-5a6,2.6 0 0 1 12,0v10a6,2.6 0 0 1 -12,0zM-6,-5a6,2.6 0 0 0 12,0"
      className={marks.message}
    />
  );
}

interface PastProps {
  readonly transaction: Transaction;
  readonly x: number;
  readonly middle: (place: number) => number;
  readonly of: readonly ProcessState[];
}

function Past({ transaction: { write, decisions }, x, middle, of }: PastProps) {
  return (
    <g>
      <Note x={x + EARLIER / 2 - 4} y={20} anchor="middle" mono>
        {write}
      </Note>
      {of.map(({ id }, place) => {
        const outcome = decisions.get(id);
        const sign = outcome === undefined ? '?' : outcome === 'commit' ? '✓' : '✗';
        return (
          <g key={id} className={toneClass(outcome === 'commit' ? 'leading' : 'neutral')}>
            <Tile
              x={x}
              y={middle(place) - BAR / 2}
              width={EARLIER - 8}
              height={BAR}
              look={marks.toneSoft}
              words={sign}
            />
          </g>
        );
      })}
    </g>
  );
}

interface MessagesProps extends Pick<RowProps, 'now' | 'world' | 'lane'>, Pick<PastProps, 'middle' | 'of'> {}

/** What travels between a participant and the coordinator, along the participant's lane. */
function Messages({ world, now, lane, of, middle }: MessagesProps) {
  return world.drawnFlights.map((flight) => {
    const { message, copy, from, to } = flight;
    const place = of.findIndex(({ id }) => id === from || id === to);
    const said = wordsOf(flight, now?.txn);
    if (place < 0 || said === undefined || ![from, to].some(isCoordinator)) return null;
    const end = (process: ProcessId) => ({ x: isCoordinator(process) ? lane.to : lane.from, y: middle(place) });
    return (
      <MessageMark key={`${message}/${copy}`} flight={flight} now={world.at} from={end(from)} to={end(to)} {...said} />
    );
  });
}

function wordsOf(flight: Flight, txn: number | undefined): { words: string; tone: Tone } | undefined {
  const said = messageOf(flight);
  if (said === undefined || !('txn' in said.payload) || said.payload.txn !== txn || said.type === 'Ack')
    return undefined;
  if (said.type === 'Vote')
    return said.payload.yes ? { words: 'yes', tone: 'seeking' } : { words: 'no', tone: 'following' };
  if (said.type !== 'Decision') return { words: said.type === 'Prepare' ? 'prepare' : 'outcome?', tone: 'following' };
  return { words: said.payload.outcome, tone: said.payload.outcome === 'commit' ? 'leading' : 'following' };
}

function describe(now: Transaction | undefined, doubtful: readonly ProcessState[], manager?: ProcessState): string {
  if (now === undefined) return 'No transaction has begun.';
  const names = doubtful.map(({ id }) => id).join(', ');
  const wait = names === '' ? 'nobody is in doubt' : `${names} in doubt, waiting for ${manager?.id ?? 'a decision'}`;
  return `Transaction ${now.txn}, ${now.write}: ${wait}${manager?.status === 'crashed' ? ', which is down' : ''}.`;
}

export const figures: Figures = { transactions: Transactions };
