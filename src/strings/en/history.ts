/** Histories of clients’ operations, and the page that checks them. */

export const zoomOut = 'Zoom out';
export const zoomIn = 'Zoom in';
export const wholeHistory = 'Whole history';
export const showTheConflict = 'Show the conflict';
export const fitToWidth = 'Fit to width';
export const showOtherOperations = 'Show other operations';
export const excerptShown = (shown: number, operations: number) =>
  `${shown} of ${operations} operations: the conflict and the end of the longest valid order. Time is not to scale.`;
export const historyScrolls = 'History of the clients; arrow keys scroll';
export const operationsAsTable = 'All operations as a table';
export const operations = 'Operations';
export const client = 'Client';
export const operation = 'Operation';
export const call = 'Call';
export const answer = 'Answer';
export const placeInTheOrder = 'Place in the order';
export const none = 'none';
export const cannotBeOrdered = 'cannot be ordered';
export const operationsShown = (start: number, start2: number, operations: number) =>
  `Operations ${start} to ${start2} of ${operations}`;
export const read = (value: string) => `read ${value}`;
export const write = (value: string) => `write ${value}`;
export const append = (value: string) => `append ${value}`;
export const noOperations = 'No client operations yet. Add one in the scenario, for example: @1s C1 write x=1';
export const operationsOf = (operations: number, clients: number) =>
  `${operations} operations of ${clients} ${clients === 1 ? 'client' : 'clients'}`;
export const sequentiallyConsistent = 'sequentially consistent';
export const eventuallyConsistent = 'eventually consistent';
export const lightconesJson = 'Lightcone’s JSON';
export const ednAsJepsenAndPorcupine = 'EDN, as Jepsen and Porcupine write it';
export const linesOfAJepsenLog = 'lines of a Jepsen log';
export const checkAHistory = 'Check a history';
export const theHistory = 'The history';
export const theOperationsOfClients =
  'The operations of clients on registers, sets or counters, or their transactions: from Lightcone, Jepsen, Maelstrom, Porcupine or etcd. Paste them, drop a file or a whole store folder on the page, or start with an example. They stay in this browser.';
export const historyAsText = 'History as text';
export const pastedText = 'Pasted text';
export const check = 'Check';
export const openAFile = 'Open a file…';
export const examples = 'Examples:';
export const theVerdict = 'The verdict';
export const stopped = 'Stopped before a result was found.';
export const searching = 'Searching…';
export const operationsOrderedSoFar = 'Operations ordered so far';
export const beginning = 'Beginning';
export const cancel = 'Cancel';
export const guaranteesWithinASession = 'Guarantees within a session';
export const legend =
  'A box lasts from call to answer. Dashed and open: no answer. Green ticks: the order in which operations take effect. Orange: cannot be ordered.';
export const workerDidNotStart = 'the check stopped: its worker could not start';
export const reading = (name: string) => `Reading ${name}…`;
export const readAs = (operations: number, format: string) =>
  `${operations} ${operations === 1 ? 'operation' : 'operations'}, read as ${format}`;
export const stepsTried = (model: string, steps: string) => `${model}: ${steps} steps`;
export const model = 'Model';
export const add = (value: string) => `add ${value}`;
export const jepsensJson = 'Jepsen’s JSON';
export const etcdReport = 'a robustness report of etcd';
export const openAFolder = 'Open a folder…';
export const oneOfRuns = (runs: number) => `Run (${runs} in all)`;
export const dataType = 'Object';
export const toldFromTheOperations = 'detected from the operations';
export const objectRegister = 'register';
export const objectKeyValue = 'key–value store';
export const objectSet = 'set or broadcast';
export const objectCounter = 'counter';
export const objectTransactions = 'transactions';
export const firstValue = 'First value';
export const mayBeTheFirstValue = (value: string) => `${value} may be the first value: a history does not record it.`;
export const checkWithFirstValue = 'Check with this first value';
export const withinBounds = 'within bounds';
export const historyNotes = 'Notes on this history';
export const objectBank = 'bank';
export const constantTotal = 'constant total';
export const objectEcho = 'echo';
export const uniqueIds = 'unique IDs';
export const objectKafka = 'Kafka logs';
export const correctEchoes = 'correct echoes';
export const consistentLogs = 'consistent logs';
export const legendWithoutOrder =
  'A box lasts from call to answer. Dashed and open: no answer. Orange: shows the violation.';
export const availabilityIs = (share: string) => `Availability: ${share} of the operations succeeded.`;
export const stableLatenciesAre = (median: number, max: number) =>
  `Stable latency: median ${median} ms, maximum ${max} ms.`;
export const messagesPerOperationAre = (messages: string) => `Messages between servers: ${messages} per operation.`;
export const boxesAreOperations = 'A box lasts from request to answer. Time is not to scale.';
export const exampleReadGoesBack = 'A read goes back';
export const exampleLostAnswer = 'An answer was lost';
export const exampleLostAppend = 'A lost append';
export const exampleWriteSkew = 'Write skew';
export const withoutAnswer = (operation: string) => `${operation} (no answer)`;
export const hasFailed = (operation: string) => `${operation} (failed)`;
