/** Tapes, dropped programs, and the page of Gossip Glomers. */

export const openATape = 'Open a tape or a program';
export const openAFile = 'Open a file';
export const dropHere = 'Drop a tape or a .wasm here';
export const aboutTapes = 'A tape is a recorded test of a program in any language. The flag --out run.tape writes one.';
export const aboutModules =
  'A Go program runs right here, and you can drag its faults. Nothing is uploaded. Build it with:';
export const neitherKind =
  'This file is neither a tape nor a .wasm. To test an executable, run lightcone test with --open.';
export const notReadable = 'The file cannot be read. Choose it again.';
export const otherSite = 'A link can only open a tape on this site. Download the tape and drop it here.';
export const notServed =
  'The tape could not be fetched. If it came from lightcone test --open, that command must still be running.';
export const tooLarge = (megabytes: number) => `The file is larger than ${megabytes} MB.`;
export const cannotBeOpened = (why: string) => `The file cannot be opened: ${why}.`;
export const readOnly =
  'A tape is a recording and cannot be changed. To try other faults, drop a Go program’s .wasm here.';
export const reading = 'Reading the tape…';
export const running = 'Running the program…';
export const replaying = 'Preparing the run…';
export const saving = 'Saving…';
export const cancel = 'Cancel';
export const saveTape = 'Save tape';
export const setup = (workload: string, nodes: number, seed: string) =>
  `${workload} · ${nodes} ${nodes === 1 ? 'node' : 'nodes'} · seed ${seed}`;
export const passed = 'Passed';
export const failed = 'Failed';
export const undecided = 'Undecided';
export const stopped = 'Stopped';
export const aboutTheTest = 'About the test';
export const result = 'Result';
export const logs = 'Logs';
export const settings = 'Settings';
export const challenge = 'Challenge';
export const chooseOne = 'Choose one';
export const ownFlags = 'Your own flags';
export const flags = 'Flags';
export const seed = 'Seed';
export const noSeed = 'None: a hard run';
export const hardRun = 'hard run';
export const clues = 'What the messages show';
export const run = 'Run the test';
export const noLog = 'The program wrote nothing to standard error.';
export const node = 'Node';
export const allNodes = 'All nodes';
export const filter = 'Filter lines';
export const linesSoFar = (count: number, all: number) => `Lines up to the playhead: ${count} of ${all}`;
export const showMore = (count: number) => `Show more (${count})`;
export const lastLines = (node: string) => `The last log lines of ${node}`;
export const shouldHaveCarried = (element: string) => `Messages that should have carried element ${element}`;
export const otherCarriers = (count: number) => `Other messages with this element (${count})`;
export const howFound = 'Messages are found by the number in their body, so a range or a bitmap is missed.';
export const unsearched = (count: number) => `Long messages that the tape has not kept whole: ${count}.`;
export const arrived = 'arrived';
export const lost = 'lost';
export const underWay = 'under way';
export const figures = 'Measurements';
export const operations = 'Operations';
export const counts = (ok: number, failed: number, unknown: number) =>
  `${ok} succeeded, ${failed} failed, ${unknown} unknown`;
export const messages = 'Messages';
export const perOperation = (count: string) => `${count} per operation, between servers`;
export const stableLatency = 'Stable latency';
export const latencies = (median: number, max: number) => `median ${median} ms, maximum ${max} ms`;
export const hash = 'Hash';
export const meets = (id: string) => `Meets ${id}.`;
export const misses = (id: string) => `Does not meet ${id}.`;
export const thresholds = (messages: number, median: number, max: number) =>
  `The goal is under ${messages} messages per operation, a median latency under ${median} ms and a maximum under ${max} ms.`;
export const repeat = 'Repeat this run in a terminal';
export const realTime = 'This test ran in real time, so it cannot be repeated exactly.';
export const copy = 'Copy';
export const copied = 'The command is copied.';
export const notCopied = 'The browser does not allow copying here. Select the command and copy it.';
export const introduction =
  'Gossip Glomers is a series of programming challenges by Fly.io and Kyle Kingsbury. Lightcone tests your solution unchanged, as Maelstrom does, and then plays the run. You see which message was lost, and why.';
export const theTasks = 'The tasks at fly.io';
export const installing = 'Getting the command, and what differs from Maelstrom';
export const theChallenges = 'The challenges';
export const aboutCommands =
  'These commands test the Go program in the current folder. For another language, name your executable after --bin. Add --open to watch the run.';
export const echoRule = 'Every reply must carry the text of its request.';
export const idsRule = 'No two ids may be equal, and every request must succeed.';
export const broadcastRule = 'Every acknowledged message must reach every node.';
export const counterRule = 'The final reads must equal the sum of the additions.';
export const kafkaRule = 'No message may be lost, duplicated or skipped, and no two may share an offset.';
export const transactionsRule = 'Every transaction must succeed and keep the isolation level.';
export const tooSlow = (minutes: number) =>
  `Stopped after ${minutes} minutes. Try a smaller test, or the command line.`;
