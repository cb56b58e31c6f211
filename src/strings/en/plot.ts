/** The plot of many runs. */

export const SYSTEM_TITLES = {
  delay: 'Network delay',
  tail: 'Long tail of the delay',
  loss: 'Message loss',
  duplicate: 'Duplicated messages',
  fifo: 'Links keep the order',
  transport: 'Transport',
  timing: 'Timing model',
  process: 'Process model',
  gst: 'Stabilization time',
  service: 'Time for each message',
  serviceTimes: 'Kind of service times',
  queue: 'Limit of each server’s queue',
  arrivals: 'Kind of arrivals',
};
export const processes = 'Processes';
export const clients = 'Clients';
export const every = 'Time between requests';
export const duration = 'Duration of the run';
export const faultLength = 'length';
export const faultTime = 'start';
export const flaw = 'Flaw';
export const rule = (id: string) => `Rule ${id}`;
export const scenario = 'Scenario';
export const protocol = 'Protocol';
export const thisRun = 'this scenario';
export const messages = 'The number of messages';
export const messagesOfType = (type: string) => `The number of ${type} messages`;
export const newLeader = 'The time from the fault to a new leader';
export const firstLeader = 'The time to the first leader';
export const waitFor = (work: string) => `The wait for “${work}”`;
export const medianOfRun = (wait: string) => `${wait} (a run’s median)`;
export const meanOfRun = (wait: string) => `${wait} (a run’s mean)`;
export const longestOfRun = (wait: string) => `${wait} (a run’s longest)`;
export const p99OfRun = (wait: string) => `${wait} (a run’s 99th percentile)`;
export const shareDone = (work: string) => `The share that is done (${work})`;
export const throughput = (work: string) => `Throughput (${work})`;
export const anyBroken = 'Some claim is broken';
export const anyDamage = 'The run does damage';
export const claimBroken = (claim: string) => `“${claim}” is broken`;
export const noRunHasValue = (name: string) => `${name}: no run has a value.`;
export const neverEnds = (name: string) => `${name}: in no run does this wait end.`;
export const typical = (kind: string, amount: string) =>
  `${kind === 'share' ? `in ${amount} of the runs` : `the ${kind} is ${amount}`}`;
export const statistic = (kind: string) => `${kind}`;
export const amountWith = (amount: string, setting: string) => `${amount} with ${setting}`;
export const fromTo = (from: string, to: string) => `${from} to ${to}`;
export const differs = (name: string, one: string, other: string) => `${name}: ${one}, and ${other}.`;
export const over = (amount: string) => `over ${amount}`;
export const unfinished = (runs: number) => `${runs} unfinished`;
export const withoutValue = (runs: number) => `${runs} without a value`;
export const moot = (runs: number) => `${runs} with a moot fault`;
export const runs = (runs: number) => `${runs} ${runs === 1 ? 'run' : 'runs'}`;
export const noValue = 'no value';
export const unfinishedHeading = 'unfinished';
export const unfinishedAfter = (time: string) => `unfinished after ${time}`;
export const yes = 'yes';
export const no = 'no';
export const seedHas = (seed: number, amount: string) => `Seed ${seed}: ${amount}.`;
export const faultIsMoot = 'A fault found no target.';
export const onLogScale = (name: string) => `${name}, log scale`;
export const key = (runs: string) =>
  `Each dot is a run, ${runs} in each row. Grey bands are 95 % confidence intervals.`;
export const publishedKey = 'Diamonds are published values.';
export const unfinishedKey = (runs: number) => `Unfinished waits (${runs}) count as long ones.`;
export const noValueKey = (runs: number) => `Runs with no value (${runs}) do not count.`;
export const plot = 'Plot';
export const mapOrPlot = 'Fault map or plot';
export const openThisRun = 'Open this run';
export const itsRow = (summary: string) => `Its row: ${summary}.`;
export const howToUse = 'Press a dot to open its run.';
export const keys = 'Arrow keys choose a row and a run. Enter opens it.';
export const cannotPlot = 'This plot cannot be made.';
export const running = (runs: number) => `Simulating ${runs} runs…`;
export const stoppedEarly = 'The plot was stopped before each row had a run.';
export const waitsForRun = 'The plot begins when this run has been computed.';
export const seed = (seed: number) => `Seed ${seed}`;
export const backToPlot = 'Back to the plot';
export const moreRuns = 'More runs';
export const stop = 'Stop';
export const goOn = 'Continue';
export const moreChoices = 'More choices';
export const saveCsv = 'Save as CSV';
export const nothing = 'Nothing';
export const show = 'Show';
export const besideIt = 'Beside it';
export const other = 'Other';
export const ownQuery = 'Own query';
export const query = 'Query';
export const help = 'Help';
export const howOftenAbove = 'or how often it is above';
export const forEach = 'For each';
export const coloursFor = 'Colours for';
export const values = 'Values';
export const howMuch = 'How much?';
export const howOften = 'How often?';
export const messagesByType = 'Messages by type';
export const options = 'Options';
export const system = 'Network, servers and load';
export const faults = 'Faults';
export const rules = 'Rules';
export const oneProcess = 'An option of one process';
export const wholeRun = 'The whole run';
export const onlySeed = 'Seed (nothing else varies)';
export const howOftenHowMuch = 'How often, and how much?';
export const changeThePlot = 'Change the plot';
export const faultAmount = 'amount';
export const partOfFault = (part: string, number: number, what: string) => `The ${part} of fault ${number} (${what})`;
export const atRandom = (range: string) => `random in ${range}`;
export const notAllowed = 'The scenario does not allow the time that this seed has drawn.';
export const faultDelay = 'wait after the condition';
export const outOf = (some: number, all: number) => ` (${some} of ${all})`;
export const premise = (lines: string, more: number) => `In every run: ${lines}${more > 0 ? ` and ${more} more` : ''}.`;
export const noChance = 'All seeds give the same value. For chance, give the network a range of delays.';
export const runLonger = 'Run twice as long';
export const removeFaults = 'Remove the faults';
export const cutShort = (runs: number) =>
  `${runs === 1 ? '1 run ends' : `${runs} runs end`} before a fault does, and may miss its harm.`;
export const rowIsMoot = 'fault missed';
export const rowIsShort = 'run too short';
export const sentMessagesArrive = 'A crash does not take back the messages that the process has sent.';
export const mootKey = (runs: number) =>
  `In the grey rings (${runs}) a fault found no target. They are not counted with the other runs.`;
export const sameInAll = (name: string, kind: string, amount: string, runs: number) =>
  `${name}: ${kind === 'number' ? `${amount} in each` : `in ${kind === 'false' ? 0 : runs}`} of ${runs} runs.`;
export const castIs = (protocol: string, number: number, parts: string) =>
  `In ${protocol}, ${number} processes are ${parts}.`;
export const noClearDifference = (name: string, kind: string, typical: string) =>
  `${name}: ${typical}. These ${kind}s show no clear difference.`;
export const noVerdict = 'no verdict';
export const withoutVerdict = (runs: number) => `${runs} without a verdict`;
export const noVerdictIn = (runs: number, all: number) =>
  `In ${runs} of ${all} runs the claim is not promised or undecided, so it may be violated.`;
export const openClaimsIn = (runs: number, all: number) =>
  `In ${runs} of ${all} runs a claim has no verdict, and does not count.`;
export const apartByChance = (rows: number) => `Among ${rows} rows, two intervals can lie this far apart by chance.`;
export const markedLeftOut = 'Marked rows are not compared.';
export const checkMeasure = (measure: string, warning: string) => `Check “${measure}”: ${warning}`;
export const tooFewRuns = 'There are too few runs to tell.';
export const seeWarning = 'see warning';
