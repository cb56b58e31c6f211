/** The dialog that imports a log. */

export const importALog = 'Import a log';
export const openALogWithVector =
  'Open a log with vector clocks, in the format of ShiViz or GoVector. The log stays in this browser. Your open run does not change.';
export const readingTheLog = 'Reading the log';
export const cancel = 'Cancel';
export const openTheLog = 'Open the log';
export const close = 'Close';
export const pasteItDropFilesAnywhere = 'Paste it, drop files anywhere on the page, or';
export const chooseFiles = 'Choose files';
export const fillInAnExample = 'Fill in an example';
export const logFiles = 'Log files';
export const pasteInstead = 'Paste instead';
export const pastedLog = 'Pasted log';
export const regularExpressionForAnEvent = 'Regular expression for an event, with the groups';
export const and = 'and';
export const detectedFromTheFirstLines = 'detected from the first lines';
export const shivizTextThenHost = 'ShiViz: text, then host and clock';
export const govectorHostAndClockThen = 'GoVector: host and clock, then text';
export const regularExpressionBetweenExecutions = 'Regular expression between executions, with the group';
export const forTheirNames = 'for their names';
export const detectedFromTheFirstLinesOtherwiseOneExecution = 'detected from the first lines; otherwise one execution';
export const govectorName = 'GoVector: === name ===';
export const log = 'Log';
export const andMore = (name: string, more: number) => `${name} and ${more} more`;
export const kb = (bytes: number) => `${bytes} kB`;
export const mb = (value: string) => `${value} MB`;
export const folderNotRead = (reason: string) => `The folder was not read: ${reason}`;
export const tooManyFiles = (most: number) => `At most ${most} files are read at once.`;
export const nothingToOpen = 'None of these files is a scenario, a lesson, a history or a log.';
export const onlyOneOpened = (name: string, files: number) => `Of ${files} files only ${name} is opened.`;
export const isEmpty = (name: string) => `${name} is empty.`;
export const isAListOfLinks = (name: string) =>
  `${name} is a list of links. To grade them, drop it on the page Grade answers.`;
export const isTooLarge = (name: string, most: number) => `${name} is larger than ${most} MiB.`;
export const isADamagedTrace = (name: string) => `${name} is a damaged trace.`;
export const stalled = (seconds: number) =>
  `the reading stood still for ${seconds} s and was ended: the expression tries too many ways; expected one that each line can match in one way only`;
export const noWorker = 'no worker runs';
export const logNotRead = (reason: string) => `the log could not be read: ${reason}`;
