/** What the renderer of scenes writes into every figure. */

export const crashed = 'crashed';
export const restarted = 'restarts';
export const time = 'time';
export const needs = (count: number) => `needs ${count}`;
export const stillUnderWay = 'still on its way';
export const notDrawn = 'not drawn:';
export const paused = 'paused';
export const cutOff = 'cut off';
export const reachesAllSides = 'reaches all sides';
export const exceptFor = (fault: string, processes: string) => `${fault}, except for ${processes}`;
export const partition = 'partition';
export const cut = 'link cut';
export const cutOneWay = 'cut one way';
export const slow = 'slow link';
export const lossy = 'lossy link';
export const changed = 'changed link';
export const clock = 'clock';
export const countOf = (count: number, all: number) => `${count} of ${all}`;
export const messagesWait = (count: number) => `${count} ${count === 1 ? 'message waits' : 'messages wait'}`;
export const votes = 'votes';
export const reads = 'reads';
export const writes = 'writes';
export const waits = 'waits';
export const done = 'done';
export const failed = 'failed';
export const gaveUp = 'gave up';
export const request = 'request';
export const nothing = 'nothing';
export const onDisk = 'on disk';
export const tentative = 'tentative';
export const lost = 'lost';
export const lostMessage = (words: string) => `lost: ${words}`;
export const earlierMessage = (words: string) => `earlier: ${words}`;
export const lateMessage = (words: string) => `late: ${words}`;
export const noMessage = 'no message';
export const earlierCells = (count: number) => `${count} earlier`;
export const endsEarlier = '← ends earlier';
export const lowerNumber = (name: string) => `lower number: ${name}`;
export const laterCells = (count: number) => `${count} more`;
export const keyTimer = 'timer running';
export const scene = 'Scene';
export const percent = (share: number) => `${share} %`;
export const link = (from: string, to: string) => `link between ${from} and ${to}`;
export const underWay = (words: string, from: string, to: string) =>
  `message ${words}, under way from ${from} to ${to}`;
export const arrived = (words: string, from: string, to: string) => `message ${words}, arrived from ${from} at ${to}`;
export const wasLost = (words: string, from: string, to: string) => `message ${words}, lost between ${from} and ${to}`;
export const timerRuns = (timer: string) => `timer ${timer} runs`;
export const pointsTo = (label: string, name: string) => `${label} → ${name}`;
export const sceneOf = (processes: number) =>
  `Scene of ${processes === 1 ? 'one process' : `${processes} processes`}. Left and right arrow keys: processes. Up and down: links and messages. Enter: open.`;
export const receives = (process: string, message: string, sender: string) =>
  `${process} receives ${message} from ${sender}.`;
export const isLost = (from: string, to: string) => `A message from ${from} to ${to} is lost.`;
export const timerFires = (process: string, timer: string) => `${process}’s “${timer}” timer runs out.`;
export const nowHolds = (fields: string) => `Now ${fields}.`;
export const sends = (process: string, message: string, receivers: string) =>
  `${process} sends ${message} to ${receivers}.`;
export const processCount = (count: number) => `${count} processes`;
export const causalStep = (value: string) => `step ${value}`;
export const moveProcess = (name: string) => `Move ${name}`;
export const side = (letter: string) => `side ${letter}`;
export const moveKeys = 'Shift and an arrow key: move the process.';
export const endsAt = (position: number) => `← ends at ${position}`;
