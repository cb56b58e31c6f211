import { type Incident, type ProcessId, reasonTable, type Tolerance } from '../../toolkit.ts';
import { isMiner } from '../algorithm/cast.ts';
import { blocksAfter } from '../algorithm/chain.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { runningNodes } from './outcome.ts';

type Run = Incident<typeof messages, typeof steps>;

const tipsIn = ({ world }: Run): number => new Set(runningNodes(world).map(({ best }) => best.tip.id)).size;

export const tolerance: Tolerance = {
  despite: ['no-validation', 'never-switch'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { block: (run) => blockIn(run).block, node: (run) => blockIn(run).to, relay: relayIn } },
    when({ timer: 'proofOfWork' }).tolerated(
      'This timer stands for luck in mining, so {process} just finds its next block sooner.',
    ),
    when({ on: ['crash', 'wipe'] })
      .and(
        ({ later, process, fault, send }) =>
          (fault.kind === 'wipe' || send >= 0) &&
          later('store', process).some(({ id }) => id > (later('fetch', process)[0]?.id ?? Infinity)),
      )
      .tolerated('Every node stores the chain, so {process} fetches the blocks that it lacks from another node.'),
    when({ on: 'crash', restarts: true, does: 'mine' }).ifHarmless(
      '{process} keeps its chain on disk, and mines on after its restart.',
    ),
    when({ on: ['crash', 'pause'], process: isMiner })
      .and(({ meanwhile, process }) =>
        meanwhile('mine').some((one) => one.process !== process && one.detail.how === 'honest'),
      )
      .tolerated('Mining needs no quorum: the chain grows without {process}.'),
    { provided: (run) => blockIn(run).block },
    when({ on: 'duplicate' }).tolerated('{to} knows each block by its id, and stores {block} only once.'),
    when({ on: ['isolate', 'partition'], unless: ['never-switch'] })
      .and((run) => run.until >= run.world.at && tipsIn(run) > 1)
      .harmful('No block crosses the cut, so each side keeps to the longest chain that it knows.'),
    when({ on: ['loss', 'delay'] }).tolerated('Every node passes new blocks on, so {node} gets {block} from {relay}.'),
    when({ on: ['loss', 'delay'] })
      .and(isFetched)
      .tolerated('Another message shows {node} the gap in its chain, so it fetches the missing blocks.'),
    when({ on: ['loss', 'delay'] })
      .and(isStale)
      .ifHarmless('{node} does not need {block}, because the chain that wins leaves that block out.'),
  ]),
};

/** The first message with a block that the fault hits. */
function blockIn({ hit }: Run) {
  const [message] = [...hit('Publish'), ...hit('Relay', 'Chain').filter(({ payload }) => payload.blocks.length > 0)];
  const { id = -1, from, to, payload } = message ?? {};
  return { id, from, to, block: payload?.blocks.at(-1)?.id };
}

function relayIn(run: Run): ProcessId | false {
  const { block, from, to } = blockIn(run);
  const arrivals = run.received('Publish', 'Relay', 'Chain').filter((one) => one.to === to);
  const first = arrivals.find(({ payload }) => payload.blocks.at(-1)?.id === block);
  return first !== undefined && first.type !== 'Chain' && first.from !== from && first.from;
}

function isFetched(run: Run): boolean {
  const { block, to, id } = blockIn(run);
  const chains = run.received('Chain').filter((one) => one.id > id && one.to === to);
  return chains.some(({ payload }) => payload.blocks.some((one) => one.id === block));
}

function isStale(run: Run): boolean {
  const [node] = tipsIn(run) === 1 ? runningNodes(run.world) : [];
  return !!node && blocksAfter(node.chains, node.best.tip.id, () => false).every(({ id }) => id !== blockIn(run).block);
}
