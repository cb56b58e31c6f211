/** The dialog that imports a log or a diagram. */

export const importALog = 'Import a log or a diagram';
export const whatOpens =
  'A program’s log, with or without vector clocks, or a Mermaid or PlantUML sequence diagram. It stays in this browser.';
export const ownFormat = 'Vector clocks in another format';
export const openWithoutClocks = 'Open without clocks';
export const chooseAFolder = 'Choose a folder';
export const readingTheLog = 'Reading the log';
export const cancel = 'Cancel';
export const open = 'Open';
export const close = 'Close';
export const pasteItDropFilesAnywhere = 'Paste it, drop files, or';
export const chooseFiles = 'Choose files';
export const fillInAnExample = 'Fill in an example';
export const logFiles = 'Log files';
export const pasteInstead = 'Paste instead';
export const pastedLog = 'Pasted text';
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
