/** Rules of chain replication that can be left out, to see which claim breaks. */
import { defineFlaws } from '../../../core/sim/define.ts';

const PAPER = 'van Renesse, Schneider 2004';

/** `breaks` is what the flaw's run breaks, all of it. */
export const chainFlaws = defineFlaws([
  {
    id: 'reply-from-head',
    title: 'The head answers at once',
    rule: 'A write is answered only when the tail has it.',
    source: `${PAPER}, §3`,
    changes: { 'waits-for-commit': 'false' },
    breaks: ['acknowledged-survives', 'linearizable'],
  },
  {
    id: 'no-resend',
    title: 'Do not send updates again',
    rule: 'After a crash in the middle, the new successor is sent the updates that it lacks.',
    source: `${PAPER}, §3`,
    changes: { 'gets-missing': 'false' },
    breaks: ['update-propagation', 'in-process', 'acknowledged-survives', 'linearizable'],
  },
  {
    id: 'accept-stale-epoch',
    title: 'Accept updates of an old epoch',
    rule: 'A server refuses messages of an older epoch than its own.',
    source: `${PAPER}, §3`,
    changes: { 'current-epoch': 'true' },
    breaks: ['acknowledged-survives', 'linearizable'],
  },
  {
    id: 'no-lease',
    title: 'Answer reads without a lease',
    rule: 'A server answers reads only while it has a lease from the control plane.',
    source: 'Gray, Cheriton: Leases, 1989',
    changes: { 'has-lease': 'true' },
    breaks: ['linearizable'],
  },
  {
    id: 'two-configurations',
    title: 'Announce a chain before it is agreed',
    rule: 'The control plane announces a chain only when it is on disk, or in the logs of a majority.',
    source: `${PAPER}, §3`,
    changes: { 'stores-first': 'false' },
    breaks: ['one-chain-an-epoch', 'acknowledged-survives'],
  },
]);

/** CRAQ has one rule more. */
export const craqFlaws = defineFlaws([
  {
    id: 'serve-dirty',
    title: 'Serve dirty versions',
    rule: 'A server with a dirty version asks the tail which one is committed.',
    source: 'Terrace, Freedman 2009, §2.3',
    changes: { 'is-clean': 'true' },
    breaks: ['linearizable'],
  },
  // Reads go round the chain here, and in that run none of them meets what is missing.
  ...chainFlaws.map((flaw) =>
    flaw.id === 'no-resend' ? { ...flaw, breaks: flaw.breaks.filter((claim) => claim !== 'linearizable') } : flaw,
  ),
]);
