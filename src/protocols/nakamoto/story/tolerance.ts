/** Mining needs no quorum, and a block reaches a node on many paths. */
import { say } from '#say';
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  ifHarmless,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { isMiner } from '../algorithm/cast.ts';
import { blocksAfter } from '../algorithm/chain.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { runningNodes } from './outcome.ts';

export const tolerance: Tolerance = {
  despite: ['no-validation', 'never-switch'],
  ofFault: (fault, run) => ofNode(fault, run) || ofBlocks(fault, run),
};

function ofNode(fault: Fault, { trace, hit }: FaultedRun): Why {
  if (fault.kind === 'trigger' && fault.timer === 'proofOfWork')
    return say`This timer stands for luck in mining, so ${fault.process} just finds its next block sooner.`;
  if (fault.kind !== 'crash' && fault.kind !== 'pause' && fault.kind !== 'wipe') return undefined;
  const { process, at } = fault;
  const until = (fault.kind !== 'wipe' && fault.until) || Infinity;
  const fetch = stepsIn('fetch', trace, { process }).find((step) => step.at >= at);
  if (
    fetch &&
    (fault.kind === 'wipe' || hit.length > 0) &&
    stepsIn('store', trace, { process }).some(({ id }) => id > fetch.id)
  )
    return say`Every node stores the chain, so ${process} fetches the blocks that it lacks from another node.`;
  if (fault.kind === 'crash' && stepsIn('mine', trace, { process }).some((step) => step.at > at))
    return ifHarmless(say`${process} keeps its chain on disk, and mines on after its restart.`);
  const goesOn = stepsIn('mine', trace).some(
    (step) => step.at > at && step.at < until && step.process !== process && step.detail.how === 'honest',
  );
  return (
    fault.kind !== 'wipe' &&
    isMiner(process) &&
    goesOn &&
    say`Mining needs no quorum: the chain grows without ${process}.`
  );
}

function blockIn(id: EventId, { trace }: FaultedRun): string | undefined {
  const payload = payloadAt('Publish', trace, id) ?? payloadAt('Relay', trace, id) ?? payloadAt('Chain', trace, id);
  return payload?.blocks.at(-1)?.id;
}

function ofBlocks(fault: Fault, run: FaultedRun): Why {
  const { scenario, trace, world, hit } = run;
  const send = hit.find((id) => trace.word(id) === 'Publish') ?? hit.find((id) => blockIn(id, run));
  if (send === undefined) return undefined;
  const block = blockIn(send, run);
  const to = trace.lanes[trace.to(send)] ?? '';
  if (fault.kind === 'duplicate') return say`${to} knows each block by its id, and stores ${block} only once.`;
  const tips = new Set(runningNodes(world).map(({ best }) => best.tip.id));
  const isSplit = (fault.kind === 'isolate' || fault.kind === 'partition') && (fault.until ?? Infinity) >= world.at;
  if (isSplit && tips.size > 1 && !scenario.flaws.includes('never-switch'))
    return harmful('No block crosses the cut, so each side keeps to the longest chain that it knows.');
  const first = eventsOfKind(trace, 'receive').find(
    (id) => trace.to(id) === trace.to(send) && blockIn(id, run) === block,
  );
  if (first !== undefined && trace.word(first) !== 'Chain' && trace.from(first) !== trace.from(send))
    return say`Every node passes new blocks on, so ${to} gets ${block} from ${trace.lanes[trace.from(first)]}.`;
  const isFetched = eventsOfKind(trace, 'receive').some(
    (id) =>
      id > send &&
      trace.to(id) === trace.to(send) &&
      payloadAt('Chain', trace, id)?.blocks.some((one) => one.id === block),
  );
  if (isFetched) return say`Another message shows ${to} the gap in its chain, so it fetches the missing blocks.`;
  const [node] = runningNodes(world);
  if (node === undefined || tips.size > 1) return undefined;
  const kept = blocksAfter(node.chains, node.best.tip.id, () => false).map(({ id }) => id);
  const isStale = !kept.includes(block ?? '');
  return isStale && ifHarmless(say`${to} does not need ${block}, because the chain that wins leaves that block out.`);
}
