/** What HTTP is for: each page that a browser asks for is loaded. */

import { count, joined, roundedLength } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type Job,
  type Measure,
  operationJobs,
  type ProcessId,
  type RunSoFar,
  stateIn,
  type Tally,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { browser } from '../algorithm/browser.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { blockedRows, latestPage } from './waterfall.ts';

const LOAD_TIME = 'The time to load one page';

export function work(_world: World, run: EndedRun): readonly Work[] {
  // Nobody refuses a page: the browser gives it up.
  const jobs = operationJobs(run).map((job): Job => (job.status === 'refused' ? { ...job, status: 'abandoned' } : job));
  return [{ id: 'pages', jobs, tell: tellPages, wait: LOAD_TIME }];
}

function tellPages({ planned, done }: Tally): string {
  if (planned === 1) return done === 1 ? 'The page is loaded.' : 'The page is not loaded.';
  if (done === planned) return `${planned === 2 ? 'Both' : `All ${planned}`} pages are loaded.`;
  return `${planned - done} of ${planned} pages ${planned - done === 1 ? 'is' : 'are'} not loaded.`;
}

export function measures(_world: World, { scenario, trace }: EndedRun): readonly Measure[] {
  const wrong = stepsIn('deliver', trace).filter(({ detail }) => detail.index !== detail.expected).length;
  const blocked = scenario.clients.flatMap((client) => latestPage(trace, client) ?? []).flatMap(blockedRows).length;
  const finishes = trace.operations.flatMap((one) => (one.status === 'ok' ? [one] : []));
  return [
    { name: 'The number of pieces used out of turn', text: String(wrong), cost: { value: wrong, kind: 'harm' } },
    { name: 'The number of complete resources', text: String(stepsIn('complete', trace).length) },
    { name: 'The number of blocked resources', text: String(blocked) },
    ...scenario.clients.flatMap((client) => {
      const page = finishes.findLast((one) => one.client === client);
      return page?.return
        ? [
            {
              name: trace.operations.length === 1 ? LOAD_TIME : `The load time at ${client}`,
              text: roundedLength(page.return - page.invoke),
            },
          ]
        : [];
    }),
  ];
}

export function waitsFor(process: ProcessId, world: World, { scenario }: RunSoFar): Wait | undefined {
  const { inFlight = [] } = stateIn(server, world, process) ?? {};
  if (inFlight.length > 0)
    return {
      text: `${process} waits for ${count(inFlight.length, 'acknowledgement')}.`,
      needs: inFlight.map(({ client }) => client),
    };
  const state = stateIn(browser, world, process);
  if (!state || !world.processes.some(({ id, snapshot }) => id === process && snapshot.value === 'loading'))
    return undefined;
  const { complete, resources, incarnation } = state;
  const awaited =
    complete.length === 0 ? 'the document' : `${resources + 1 - complete.length} of ${resources + 1} resources`;
  const isForgotten = incarnation !== null && incarnation !== stateIn(server, world, state.server)?.incarnation;
  return {
    text: joined([
      `${process} waits for ${awaited}.`,
      scenario.flaws.includes('no-retransmission') && `${state.server} never sends a lost packet again.`,
      isForgotten && `${state.server} has crashed and forgotten the connection.`,
    ]),
    needs: [state.server],
  };
}
