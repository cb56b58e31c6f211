/** What HTTP is for: each page that a browser asks for is loaded. */

import { say, type Words } from '#say';
import { shareOf } from '../../common/request-words.ts';
import type { EndedRun, Job, Measure, ProcessId, Tally, Wait, Work, World } from '../../toolkit.ts';
import {
  count,
  countMeasure,
  harmMeasure,
  joined,
  kebabCase,
  operationJobs,
  stateIn,
  timeMeasure,
} from '../../toolkit.ts';
import { browser } from '../algorithm/browser.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { pipeliningMeasures } from './pipelining.ts';
import { blockedRows, latestPage } from './waterfall.ts';

const LOAD_TIME = 'The time to load one page';

export function work(_world: World, run: EndedRun): readonly Work[] {
  // Nobody refuses a page: the browser gives it up.
  const jobs = operationJobs(run).map((job): Job => (job.status === 'refused' ? { ...job, status: 'abandoned' } : job));
  return [{ id: 'pages', jobs, tell: tellPages, wait: LOAD_TIME }];
}

function tellPages({ planned, done }: Tally): Words {
  const told = done === planned ? done : planned - done;
  return say`${shareOf(told, planned, 'page')} ${told === 1 ? 'is' : 'are'} ${done === planned ? '' : 'not '}loaded.`;
}

export function measures(world: World, run: EndedRun): readonly Measure[] {
  const { scenario, trace } = run;
  const wrong = stepsIn('deliver', trace).filter(({ detail }) => detail.index !== detail.expected).length;
  const blocked = scenario.clients.flatMap((client) => latestPage(trace, client) ?? []).flatMap(blockedRows).length;
  const times = scenario.clients.flatMap((client) => {
    const page = trace.operations.findLast((one) => one.client === client && one.status === 'ok');
    const name = trace.operations.length === 1 ? LOAD_TIME : `The load time at ${client}`;
    return page?.return ? [timeMeasure(kebabCase(`load-time ${client}`), name, page.return - page.invoke)] : [];
  });
  return [
    harmMeasure('misordered-pieces', 'The number of pieces used out of turn', wrong),
    countMeasure('blocked-resources', 'The number of blocked resources', blocked),
    ...times,
    ...pipeliningMeasures(world, run),
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const { inFlight = [] } = stateIn(server, world, process) ?? {};
  if (inFlight.length > 0)
    return {
      text: say`${process} waits for ${count(inFlight.length, 'acknowledgement')}.`,
      needs: inFlight.map(({ client }) => client),
    };
  const state = stateIn(browser, world, process);
  if (!state || !world.processes.some(({ id, snapshot }) => id === process && snapshot.value === 'loading'))
    return undefined;
  const { complete, resources, incarnation } = state;
  const awaited =
    complete.length === 0 ? 'the document' : say`${resources + 1 - complete.length} of ${resources + 1} resources`;
  const isForgotten = incarnation !== null && incarnation !== stateIn(server, world, state.server)?.incarnation;
  const slow = stateIn(server, world, state.server)?.pending.find(
    ({ client, isReady }) => client === process && !isReady,
  );
  return {
    text: joined([
      say`${process} waits for ${awaited}.`,
      slow && say`${state.server} does not have resource ${slow.resource} ready.`,
      isForgotten && say`${state.server} has crashed and forgotten the connection.`,
    ]),
    needs: [state.server],
  };
}
