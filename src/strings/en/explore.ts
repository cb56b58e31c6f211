/** The search for a failure or a goal. */
import { list, number } from '../language.ts';

export const whatToLook = 'What to look for';
export const faultsAtMost = 'Faults at most';
export const search = 'Search';
export const aClaimThatBreaks = 'A claim that breaks';
export const lookFor = 'Look for';
export const delaysOfTheNetwork = 'delays of the network';
export const timeUsed = 'Time used';
export const whatWasFound = 'What was found';
export const openIt = 'Open it';
export const whatYouHaveOpenNow = 'The browser’s Back returns to your run.';
export const itsGoalWas = 'The earlier goal:';
export const howItComesAbout = 'How it happens';
export const stoppedAfterRuns = (done: number) => `Stopped after ${done} runs.`;
export const itDidNotWork = (message: string) => `The search failed: ${message}`;
export const processes = 'Processes';
export const operations = 'Operations';
export const aSituation = 'A situation';
export const timeouts = 'Timeouts';
export const crashes = 'Crashes';
export const duplicates = 'Duplicates';
export const losses = 'Losses';
export const alsoAtEnd = 'Also check claims about the end, where nothing more can happen';
export const checked = 'Checked';
export const notTried = 'Not checked or not tried';
export const warning = (message: string) => `Warning: ${message}`;
export const whatWasAskedForDoes = 'this search does not fit the scenario';
export const violationsWereFoundThatNo = (unplaced: number) =>
  `${unplaced} violations were found, but they cannot be shown as a run`;
export const states = 'States';
export const start = 'Start';
export const mapOfStates =
  'Every state that can be reached. Each column is one more step from the start. Point at a state to see the way to it. Press it to open it.';
export const openThisState = 'Open this state';
export const thisStateCannotBeShown = 'This state cannot be shown as a run.';
export const processesHaveStarted = 'The processes have started';
export const afterStep = (step: number, what: string) => `Step ${step}: ${what}`;
export const andIsBroken = (said: string) => `${said}. The claim is violated`;
export const receivesACopy = (who: string, message: string, from: string) =>
  `${who} receives a copy of ${message} from ${from}`;
export const messageIsLost = (message: string, from: string, to: string) => `${message} from ${from} to ${to} is lost`;
export const startsItsNextOperation = (who: string) => `${who} starts its next operation`;
export const missesAnOperation = (who: string) => `${who} is down and misses an operation`;
export const restarts = (who: string) => `${who} restarts`;
export const down = 'down';
export const statesByStep = 'States by their distance from the start';
export const thePeakIsAt = (count: string, steps: number) => `The peak is at step ${steps}, with ${count} states.`;
export const stepsFromTheStart = (steps: number) => `${steps} ${steps === 1 ? 'step' : 'steps'}`;
export const mapWithRun =
  'The states of this run and beside it. Each column is one more step from the start. Press a state to open it.';
export const andIsReached = (said: string) => `${said}. The goal is reached`;

export const anySafetyClaim = 'Any safety claim that breaks';
export const questionsToTry = (count: number) => `Questions to try (${count})`;
export const stateAGoalFirst = 'State a valid goal first.';
export const forLabel = 'Time limit';
export const operationsTaken = 'The search uses this many operations of the scenario.';
export const operationsAdded = 'The search uses this many operations: first those of the scenario, then writes of x.';
export const randomRunsUseAll = 'Only random runs use all operations of the scenario.';
export const exactBudget = 'Only try every order, with an exact budget';
export const faultsThatMayBeAdded = 'Faults that the search may add';
export const optionsOfTheProtocol = 'Options of the protocol';
export const faults = 'Faults';
export const anyFaults = 'any';
export const onlyCrashes = 'only crashes';
export const noFaults = 'none';
export const timeoutsNeedNoFailure = 'A timeout may fire although nobody has failed.';
export const timersKeepTheirLengths = 'No timer fires early. Messages may arrive in any order.';
export const stop = 'Stop';

export const answer = 'Answer';
export const searching = 'Searching…';
export const runsSoFar = (done: number) => `Random runs: ${number(done)}.`;
export const statesStepsDeep = (states: number, depth: number) =>
  `Every order: ${number(states)} states, ${depth} steps deep.`;
export const neverSoFar = (budget: readonly string[]) => `So far: it never happens with ${list(budget)}.`;

export const yes = 'Yes, this can happen.';
export const tryByHand = 'Try it by hand';
export const aClaimIsViolated = 'A claim is violated.';
export const removingFaults = (attempts: number) =>
  `Removing faults that are not needed: ${attempts} smaller runs tried.`;
export const theShortestRun = (budget: readonly string[]) => `This is the shortest such run with ${list(budget)}.`;

export const notWith = (budget: readonly string[]) => `Not reached with ${list(budget)}.`;
export const noViolationWith = (budget: readonly string[]) => `No violation with ${list(budget)}.`;
export const timeRanOut = 'The time ran out before more was checked.';
export const tooManyStates = 'A larger budget has too many states.';
export const stoppedBeforeMore = 'The search was stopped before more was checked.';
export const everyOrderWasTried = (processes: string, operations: string, budget: readonly string[]) =>
  `Every order of events was tried for ${processes} and ${operations}, with ${list(budget)}.`;
export const countProcesses = (count: number) => (count === 1 ? '1 process' : `${count} processes`);
export const countOperations = (count: number) => (count === 1 ? '1 operation' : `${count} operations`);
export const atMostTimeouts = (count: number) =>
  count === 0 ? 'no timeout' : `at most ${count} ${count === 1 ? 'timeout' : 'timeouts'}`;
export const atMostCrashes = (count: number) =>
  count === 0 ? 'no crash' : `at most ${count} ${count === 1 ? 'crash' : 'crashes'}`;
export const atMostDuplicates = (count: number) => `at most ${count} ${count === 1 ? 'duplicate' : 'duplicates'}`;
export const atMostLosses = (count: number) => `at most ${count} ${count === 1 ? 'loss' : 'losses'}`;
export const withMoreItMayHappen =
  'With more, it may happen. Each timer that fires costs a timeout, so check that this budget is enough for your question.';
export const randomRunsFoundNothing = (done: number) =>
  `${number(done)} random ${done === 1 ? 'run' : 'runs'}, not limited to this budget, found nothing.`;

export const notFound = 'Not found. That proves nothing.';
export const notInRandomRuns = (done: number) =>
  `${number(done)} random ${done === 1 ? 'run' : 'runs'} did not show it.`;
export const notComplete = (depth: number, states: number) =>
  `The search of every order was not complete after ${number(states)} states and ${depth} steps.`;
export const noClaimChecked = (states: number) =>
  `All ${number(states)} states were visited, but not every claim was checked.`;
export const nothingCanHappen = 'No server changes its state within this budget.';
export const notEveryOrder = (message: string) => `Not every order can be tried: ${message}.`;
export const onlyRunsShowThis = 'this claim or situation is checked only in runs with real timing';
export const chooseFewer = 'Choose fewer processes or operations, or search longer.';
export const allowMore = 'Allow an operation or a timeout.';
export const withOptions = (options: string) => `Options: ${options}.`;
export const withFlaw = (title: string) => `A rule is left out: ${title}.`;
export const withChangedRules = (rules: readonly string[]) => `Changed rules: ${list(rules)}.`;
export const partNeverOccurred = (part: string) => `Within this budget, “${part}” never occurred, not even alone.`;
export const fieldHadOnly = (field: string, values: string) => `The values of ${field} were: ${values}.`;
export const checkTheValue = (value: string) => `Check the value “${value}”: this scenario does not name it.`;
export const partMayNeedMore =
  'Either it cannot happen, or it needs more operations, timeouts or crashes. With fewer processes or a nearer initial state, the search gets further.';
export const onlyWithEarlyTimeouts =
  'It can happen if a timeout may fire at any moment, even when nobody has failed. Allow all faults to see that run.';
export const searchLonger = 'Search longer, or change the question.';
export const nothingCanBeRemoved = 'No smaller run was found.';
export const timesAreNotKept =
  'The search chooses when each process acts, whatever times the scenario gives. If your question fixes an order, put it into the goal with “then”.';
export const trueAtOnce = 'What follows “then” was already true at that moment.';
export const askForAnEvent = 'To ask whether it can happen afterwards, name an event there, such as a step.';
export const oneClient = 'One client made all operations, one after the other. With more clients they can overlap.';
export const askForTheOrder = 'High numbers take many steps. If only their order matters, compare them with < and >.';
export const startNearer =
  'Set an initial state nearer to the goal, choose fewer processes or operations, or search longer.';
export const yesBut = 'Yes, but perhaps not as you meant it.';
export const searchWithoutThat = 'Search without that';
export const changedOnTheWay = (field: string, was: string, is: string) =>
  `On the way, ${field} changes from ${was} to ${is}.`;
export const differentBallots = (one: string, other: string) =>
  `${one} and ${other} are different ballots: a number in the goal stands only for the round.`;
export const startsAnew = (field: string, note: string, operations: number) =>
  `On the way, ${field} starts anew: it is the value ${note}, and the run has ${operations} operations.`;
export const withInitialState = (names: readonly string[]) => `An initial state is set for ${list(names)}.`;
export const yesOutsideTheModel = 'Outside this scenario’s timing model, yes.';
export const violatedOutsideTheModel = 'Outside this scenario’s timing model, a claim is violated.';
export const runIgnoresTheBound =
  'The run that was found ignores the bound on delays. Whether it can happen within that bound is undecided.';
export const searchingWithinTheModel = 'Random runs still search within the bound.';
export const trueAtTheStart = 'The goal is true from the start, before anything happens.';
export const isEmpty = (field: string) => `${field} has no value at that moment: it is none.`;
export const requestWasRetried = (client: string, field: string, values: readonly string[]) =>
  `${client} sends its request again, and the events of the goal differ in ${field}: ${list(values)}.`;
export const startsAnewByRetry = (field: string, note: string, client: string) =>
  `On the way, ${field} starts anew: it is the value ${note}, and ${client} sends its request again.`;
export const canAClaimBreak = 'Can a claim break?';
export const noRuleIsChanged = 'No rule is changed.';
export const changeARule = 'Change a rule';
export const searchSettings = 'Search settings';
export const howItWasSearched = 'How it was searched';
export const chosenFaults = 'as chosen below';
export const answerIsStale = 'This answer is for the earlier question. Press Search again.';
export const lookForASituation = 'The list “Look for” also has situations that no claim forbids.';
